package io.binnacle.kernel.metrics;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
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

  private static final String[] LABELS = {
    "component", "group", "resource", "scope", "subresource", "verb", "version"
  };
  private static final String[] LABELS_WITH_DRY_RUN = {
    "component", "dry_run", "group", "resource", "scope", "subresource", "verb", "version"
  };

  /// More label combinations than the resources and verbs of any cluster need. Further ones are
  /// counted as [#OVERFLOW], so that no client can fill the memory.
  private static final int MAX_COMBINATIONS = 50_000;

  private static final RequestLabels OVERFLOW =
      new RequestLabels("other", "other", "other", "other", "other", "other", "other", 0, "other");

  private final Counter total;
  private final Histogram duration;
  private final Histogram sliDuration;
  private final Histogram responseSizes;
  private final Gauge longRunning;
  private final Counter terminations;
  private final Gauge deprecated;
  private final Counter watchEvents;
  private final Histogram watchEventSizes;

  private final RecentRequests recent = new RecentRequests(System::nanoTime);
  private final Map<RequestLabels, RequestSeries> remembered = new ConcurrentHashMap<>();
  private final Map<List<String>, RecentMaximum> longest = new ConcurrentHashMap<>();
  private final Set<RequestLabels> combinations = ConcurrentHashMap.newKeySet();

  /// The time series of requests with the same labels.
  ///
  /// @param responseSizes only for requests that read
  private record RequestSeries(
      CounterDataPoint total,
      Histogram.Series duration,
      RecentMaximum longest,
      Histogram.Series sliDuration,
      Optional<Histogram.Series> responseSizes) {}

  RequestMetrics(MetricRegistry registry) {
    total =
        registry.counter(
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
    duration =
        registry.histogram(
            "apiserver_request_duration_seconds",
            "Response latency distribution in seconds for each verb, dry run value, group, version,"
                + " resource, subresource, scope and component.",
            DURATIONS,
            LABELS_WITH_DRY_RUN);
    sliDuration =
        registry.histogram(
            "apiserver_request_sli_duration_seconds",
            "Response latency distribution (not counting webhook duration and priority & fairness"
                + " queue wait times) in seconds for each verb, group, version, resource,"
                + " subresource, scope and component.",
            SLI_DURATIONS,
            LABELS);
    responseSizes =
        registry.histogram(
            "apiserver_response_sizes",
            "Response size distribution in bytes for each group, version, verb, resource,"
                + " subresource, scope and component.",
            RESPONSE_SIZES,
            LABELS);
    longRunning =
        registry.gauge(
            "apiserver_longrunning_requests",
            "Gauge of all active long-running apiserver requests broken out by verb, group,"
                + " version, resource, scope and component. Not all requests are tracked this way.",
            LABELS);
    terminations =
        registry.counter(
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
    deprecated =
        registry.gauge(
            "apiserver_requested_deprecated_apis",
            "Gauge of deprecated APIs that have been requested, broken out by API group,"
                + " version, resource, subresource, and removed_release.",
            "group",
            "removed_release",
            "resource",
            "subresource",
            "version");
    watchEvents =
        registry.counter(
            "apiserver_watch_events_total",
            "Number of events sent in watch clients",
            "group",
            "resource",
            "version");
    watchEventSizes =
        registry.histogram(
            "apiserver_watch_events_sizes",
            "Watch event size distribution in bytes",
            EVENT_SIZES,
            "group",
            "resource",
            "version");
    registry.gaugesFrom(
        "apiserver_request_duration_seconds_max",
        "The longest response latency in the last minutes, in seconds.",
        series ->
            longest.forEach(
                (labels, maximum) -> series.call(maximum.read(), labels.toArray(String[]::new))),
        LABELS_WITH_DRY_RUN);
  }

  /// Records a request that has been answered.
  ///
  /// @param excluded for how long webhooks and queues had the request, for which a service level
  ///   indicator does not count
  public void record(RequestLabels labels, Duration time, Duration excluded) {
    RequestSeries series = seriesOf(labels);
    double seconds = time.toNanos() / 1e9;
    series.total.inc();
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
    return (long)
        longRunning.collect().getDataPoints().stream()
            .mapToDouble(GaugeDataPointSnapshot::getValue)
            .sum();
  }

  /// All requests so far with the same labels.
  ///
  /// @param seconds the sum of their durations. That of requests which differ by their status code
  ///   alone is known together: one of them has it, the others have 0
  public record RequestTotal(RequestLabels labels, long count, double seconds) {}

  /// Returns the totals of all labels.
  public List<RequestTotal> totals() {
    List<RequestTotal> totals = new ArrayList<>();
    Set<Histogram.Series> added = new HashSet<>();
    remembered.forEach(
        (labels, series) ->
            totals.add(
                new RequestTotal(
                    labels,
                    series.total.getLongValue(),
                    added.add(series.duration) ? series.duration.sum() : 0)));
    return totals;
  }

  /// Records the length of the response to a request that reads; does nothing for others.
  public void recordResponseSize(RequestLabels labels, long bytes) {
    seriesOf(labels).responseSizes.ifPresent(sizes -> sizes.observe((double) bytes));
  }

  /// Records a request that was refused to protect the server, or that took too long.
  public void countTermination(RequestLabels requested) {
    RequestLabels labels = bounded(requested);
    terminations
        .labelValues(
            Integer.toString(labels.code()),
            labels.component(),
            labels.group(),
            labels.resource(),
            labels.scope(),
            labels.subresource(),
            labels.verb(),
            labels.version())
        .inc();
  }

  /// Records that a deprecated API was requested.
  public void markDeprecated(RequestLabels requested, String removal) {
    RequestLabels labels = bounded(requested);
    deprecated
        .labelValues(
            labels.group(), removal, labels.resource(), labels.subresource(), labels.version())
        .set(1);
  }

  private RequestSeries seriesOf(RequestLabels labels) {
    RequestSeries series = remembered.get(labels);
    return series == null ? remembered.computeIfAbsent(bounded(labels), this::newSeries) : series;
  }

  private RequestLabels bounded(RequestLabels labels) {
    if (combinations.contains(labels)) {
      return labels;
    }
    if (combinations.size() >= MAX_COMBINATIONS) {
      return OVERFLOW;
    }
    combinations.add(labels);
    return labels;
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
        total.labelValues(withCode),
        duration.labelValues(common),
        longest.computeIfAbsent(List.of(common), _ -> new RecentMaximum()),
        sliDuration.labelValues(withoutDryRun(labels)),
        READING.contains(labels.verb())
            ? Optional.of(responseSizes.labelValues(withoutDryRun(labels)))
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
  public LongRunning beginLongRunning(RequestLabels requested) {
    RequestLabels labels = bounded(requested);
    GaugeDataPoint active = longRunning.labelValues(withoutDryRun(labels));
    active.inc();
    return active::dec;
  }

  /// A long-running request that is under way. To be closed once.
  @FunctionalInterface
  public interface LongRunning extends AutoCloseable {
    @Override
    void close();
  }

  /// Returns what counts the events of watches of a resource.
  public WatchEventMeter watchEvents(RequestLabels requested) {
    RequestLabels labels = bounded(requested);
    String[] values = {labels.group(), labels.resource(), labels.version()};
    CounterDataPoint count = watchEvents.labelValues(values);
    Histogram.Series sizes = watchEventSizes.labelValues(values);
    return frames -> {
      count.inc(frames.size());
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
}
