package io.binnacle.kernel.metrics;

import java.util.List;

/// How full the server and its priority levels are, with kube-apiserver's names, labels and
/// buckets. These histograms count nanoseconds, not requests. Thread-safe.
final class UtilizationMetrics {
  static final String WAITING = "waiting";
  static final String EXECUTING = "executing";

  private static final String PREFIX = "apiserver_flowcontrol_";
  private static final String PHASE = "phase";
  private static final String LEVEL = "priority_level";

  final HistogramFamily levelSeats =
      new HistogramFamily(
          PREFIX + "priority_level_seat_utilization",
          "Nanoseconds by the part of a priority level's seats that was in use.",
          new double[] {0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 0.99, 1},
          PHASE,
          LEVEL);
  final HistogramFamily levelRequests =
      new HistogramFamily(
          PREFIX + "priority_level_request_utilization",
          "Nanoseconds by the requests of a priority level, as a part of its queues or seats.",
          new double[] {0, 0.001, 0.003, 0.01, 0.03, 0.1, 0.25, 0.5, 0.75, 1},
          PHASE,
          LEVEL);
  final HistogramFamily levelDemand =
      new HistogramFamily(
          PREFIX + "demand_seats",
          "Nanoseconds by the seats that a priority level could use, as a part of those it has.",
          new double[] {0.2, 0.4, 0.6, 0.8, 1, 1.2, 1.4, 1.7, 2, 2.8, 4, 6},
          LEVEL);
  private final HistogramFamily requests =
      new HistogramFamily(
          PREFIX + "read_vs_write_current_requests",
          "Nanoseconds by the requests that read or write, as a part of their limit.",
          new double[] {0, 0.001, 0.01, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 0.99, 1},
          PHASE,
          "request_kind");

  final InflightRequests handledReads = counter(EXECUTING, "readOnly");
  final InflightRequests handledWrites = counter(EXECUTING, "mutating");
  final InflightRequests waitingReads = counter(WAITING, "readOnly");
  final InflightRequests waitingWrites = counter(WAITING, "mutating");

  private InflightRequests counter(String phase, String kind) {
    return new InflightRequests(System::nanoTime, requests.series(phase, kind));
  }

  void write(ScrapeOutput out) {
    // These come first: reading a counter brings its histogram up to date.
    writeHighest(
        "apiserver_current_inflight_requests",
        "Maximal number of currently used inflight request limit of this apiserver per request"
            + " kind in last second.",
        handledReads,
        handledWrites,
        out);
    writeHighest(
        "apiserver_current_inqueue_requests",
        "The most requests that waited in queues in the last second.",
        waitingReads,
        waitingWrites,
        out);
    List.of(levelSeats, levelRequests, levelDemand, requests).forEach(family -> family.write(out));
  }

  private static void writeHighest(
      String name, String help, InflightRequests reads, InflightRequests writes, ScrapeOutput out) {
    CounterFamily highest = CounterFamily.gauge(name, help, "request_kind");
    highest.series("readOnly").add(reads.highestInLastSecond());
    highest.series("mutating").add(writes.highestInLastSecond());
    highest.write(out);
  }
}
