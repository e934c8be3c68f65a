package io.binnacle.kernel.metrics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The metrics `apiserver_request_*` and what belongs to them, with kube-apiserver's names, labels
/// and buckets. Thread-safe.
public final class RequestMetrics {
  static final double[] DURATIONS = {
    0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45,
    60
  };
  private static final double[] SLI_DURATIONS = {
    0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60
  };
  private static final double[] RESPONSE_SIZES = {1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9};
  private static final double[] EVENT_SIZES = {
    1 << 10, 2 << 10, 4 << 10, 8 << 10, 16 << 10, 32 << 10, 64 << 10, 128 << 10
  };

  private static final Set<String> READING = Set.of("GET", "LIST");

  /// Labels of this many requests are remembered with their time series.
  private static final int MAX_REMEMBERED = 50_000;

  private final CounterFamily total =
      CounterFamily.counter(
          "apiserver_request_total",
          "Counter of apiserver requests broken out for each verb, dry run value, group, version,"
              + " resource, scope, component, and HTTP response code.",
          "code",
          "component",
          "dry_run",
          "group",
          "resource",
          "scope",
          "subresource",
          "verb",
          "version");
  private final HistogramFamily duration =
      new HistogramFamily(
          "apiserver_request_duration_seconds",
          "Response latency distribution in seconds for each verb, dry run value, group, version,"
              + " resource, subresource, scope and component.",
          DURATIONS,
          "component",
          "dry_run",
          "group",
          "resource",
          "scope",
          "subresource",
          "verb",
          "version");
  private final MaximumFamily longest =
      new MaximumFamily(
          "apiserver_request_duration_seconds_max",
          "The longest response latency in the last minutes, in seconds.",
          "component",
          "dry_run",
          "group",
          "resource",
          "scope",
          "subresource",
          "verb",
          "version");
  private final HistogramFamily sliDuration =
      new HistogramFamily(
          "apiserver_request_sli_duration_seconds",
          "Response latency distribution (not counting webhook duration and priority & fairness"
              + " queue wait times) in seconds for each verb, group, version, resource,"
              + " subresource, scope and component.",
          SLI_DURATIONS,
          "component",
          "group",
          "resource",
          "scope",
          "subresource",
          "verb",
          "version");
  private final HistogramFamily responseSizes =
      new HistogramFamily(
          "apiserver_response_sizes",
          "Response size distribution in bytes for each group, version, verb, resource,"
              + " subresource, scope and component.",
          RESPONSE_SIZES,
          "component",
          "group",
          "resource",
          "scope",
          "subresource",
          "verb",
          "version");
  private final CounterFamily longRunning =
      CounterFamily.gauge(
          "apiserver_longrunning_requests",
          "Gauge of all active long-running apiserver requests broken out by verb, group, version,"
              + " resource, scope and component. Not all requests are tracked this way.",
          "component",
          "group",
          "resource",
          "scope",
          "subresource",
          "verb",
          "version");
  private final CounterFamily terminations =
      CounterFamily.counter(
          "apiserver_request_terminations_total",
          "Number of requests which apiserver terminated in self-defense.",
          "code",
          "component",
          "group",
          "resource",
          "scope",
          "subresource",
          "verb",
          "version");
  private final CounterFamily deprecated =
      CounterFamily.gauge(
          "apiserver_requested_deprecated_apis",
          "1 for each deprecated API that was requested.",
          "group",
          "removed_release",
          "resource",
          "subresource",
          "version");
  private final CounterFamily watchEvents =
      CounterFamily.counter(
          "apiserver_watch_events_total",
          "Number of events sent in watch clients",
          "group",
          "resource",
          "version");
  private final HistogramFamily watchEventSizes =
      new HistogramFamily(
          "apiserver_watch_events_sizes",
          "Watch event size distribution in bytes",
          EVENT_SIZES,
          "group",
          "resource",
          "version");

  private final List<MetricFamily<?>> families =
      List.of(
          total,
          duration,
          longest,
          sliDuration,
          responseSizes,
          longRunning,
          terminations,
          deprecated,
          watchEvents,
          watchEventSizes);

  private final RecentRequests recent = new RecentRequests(System::nanoTime);
  private final Map<RequestLabels, RequestSeries> remembered = new ConcurrentHashMap<>();

  /// The time series of requests with the same labels.
  ///
  /// @param responseSizes only for requests that read
  private record RequestSeries(
      CounterFamily.Series total,
      HistogramFamily.Series duration,
      MaximumFamily.Series longest,
      HistogramFamily.Series sliDuration,
      Optional<HistogramFamily.Series> responseSizes) {}

  RequestMetrics() {}

  /// Records a request that has been answered.
  ///
  /// @param excluded for how long webhooks and queues had the request, for which a service level
  ///   indicator does not count
  public void record(RequestLabels labels, Duration time, Duration excluded) {
    RequestSeries series = seriesOf(labels);
    double seconds = time.toNanos() / 1e9;
    series.total.increment();
    series.duration.observe(seconds);
    series.longest.observe(seconds);
    if (labels.dryRun().isEmpty()) {
      series.sliDuration.observe(seconds - excluded.toNanos() / 1e9);
    }
  }

  /// Returns the requests of the last minutes for objects, without long-running ones.
  public RecentRequests recent() {
    return recent;
  }

  /// Returns how many long-running requests, such as watches, are under way.
  public long longRunning() {
    return longRunning.sum();
  }

  /// All requests so far with the same labels.
  ///
  /// @param seconds the sum of their durations. That of requests which differ by their status code
  ///   alone is known together: one of them has it, the others have 0
  public record RequestTotal(RequestLabels labels, long count, double seconds) {}

  /// Returns the totals of all labels.
  public List<RequestTotal> totals() {
    List<RequestTotal> totals = new ArrayList<>();
    Set<HistogramFamily.Series> added = new HashSet<>();
    remembered.forEach(
        (labels, series) ->
            totals.add(
                new RequestTotal(
                    labels,
                    series.total.sum(),
                    added.add(series.duration) ? series.duration.sum() : 0)));
    return totals;
  }

  /// Records the length of the response to a request that reads; does nothing for others.
  public void recordResponseSize(RequestLabels labels, long bytes) {
    seriesOf(labels).responseSizes.ifPresent(sizes -> sizes.observe((double) bytes));
  }

  /// Records a request that was refused to protect the server, or that took too long.
  public void countTermination(RequestLabels labels) {
    terminations
        .series(
            Integer.toString(labels.code()),
            labels.component(),
            labels.group(),
            labels.resource(),
            labels.scope(),
            labels.subresource(),
            labels.verb(),
            labels.version())
        .increment();
  }

  /// Records that a deprecated API was requested. None that is served has a release for its
  /// removal.
  public void markDeprecated(RequestLabels labels) {
    CounterFamily.Series mark =
        deprecated.series(
            labels.group(), "", labels.resource(), labels.subresource(), labels.version());
    synchronized (deprecated) {
      mark.add(1 - mark.sum());
    }
  }

  private RequestSeries seriesOf(RequestLabels labels) {
    RequestSeries series = remembered.get(labels);
    if (series == null) {
      series = newSeries(labels);
      if (remembered.size() < MAX_REMEMBERED) {
        remembered.put(labels, series);
      }
    }
    return series;
  }

  private RequestSeries newSeries(RequestLabels labels) {
    String[] common = {
      labels.component(),
      labels.dryRun(),
      labels.group(),
      labels.resource(),
      labels.scope(),
      labels.subresource(),
      labels.verb(),
      labels.version()
    };
    String[] withCode = new String[common.length + 1];
    withCode[0] = Integer.toString(labels.code());
    System.arraycopy(common, 0, withCode, 1, common.length);
    return new RequestSeries(
        total.series(withCode),
        duration.series(common),
        longest.series(common),
        sliDuration.series(withoutDryRun(labels)),
        READING.contains(labels.verb())
            ? Optional.of(responseSizes.series(withoutDryRun(labels)))
            : Optional.empty());
  }

  private static String[] withoutDryRun(RequestLabels labels) {
    return new String[] {
      labels.component(),
      labels.group(),
      labels.resource(),
      labels.scope(),
      labels.subresource(),
      labels.verb(),
      labels.version()
    };
  }

  /// Counts a long-running request, such as a watch, until the result is closed.
  public LongRunning beginLongRunning(RequestLabels labels) {
    CounterFamily.Series active = longRunning.series(withoutDryRun(labels));
    active.increment();
    return active::decrement;
  }

  /// A long-running request that is under way. To be closed once.
  @FunctionalInterface
  public interface LongRunning extends AutoCloseable {
    @Override
    void close();
  }

  /// Returns what counts the events of watches of a resource.
  public WatchEventMeter watchEvents(RequestLabels labels) {
    String[] values = {labels.group(), labels.resource(), labels.version()};
    CounterFamily.Series count = watchEvents.series(values);
    HistogramFamily.Series sizes = watchEventSizes.series(values);
    return frames -> {
      count.add(frames.size());
      for (byte[] frame : frames) {
        sizes.observe(frame.length);
      }
    };
  }

  /// Counts the events that watches send. Thread-safe.
  @FunctionalInterface
  public interface WatchEventMeter {
    void sent(List<byte[]> frames);
  }

  void write(ScrapeOutput out) {
    families.forEach(family -> family.write(out));
  }
}
