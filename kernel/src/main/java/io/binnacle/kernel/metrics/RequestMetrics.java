package io.binnacle.kernel.metrics;

import static io.binnacle.kernel.metrics.MetricTable.KERNEL;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The metrics `apiserver_request_*` and what belongs to them, with kube-apiserver's names, labels
/// and buckets. Thread-safe.
public final class RequestMetrics {
  private static final Set<String> READING = Set.of("GET", "LIST");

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
  private final Set<RequestLabels> combinations = ConcurrentHashMap.newKeySet();

  /// The time series of requests with the same labels.
  ///
  /// @param responseSizes only for requests that read
  private record RequestSeries(
      CounterDataPoint total,
      Histogram.Series duration,
      Histogram.Series sliDuration,
      Optional<Histogram.Series> responseSizes) {}

  RequestMetrics(MetricRegistry registry) {
    total = registry.counter(KERNEL.get("apiserver_request_total"));
    duration = registry.histogram(KERNEL.get("apiserver_request_duration_seconds"));
    sliDuration = registry.histogram(KERNEL.get("apiserver_request_sli_duration_seconds"));
    responseSizes = registry.histogram(KERNEL.get("apiserver_response_sizes"));
    longRunning = registry.gauge(KERNEL.get("apiserver_longrunning_requests"));
    terminations = registry.counter(KERNEL.get("apiserver_request_terminations_total"));
    deprecated = registry.gauge(KERNEL.get("apiserver_requested_deprecated_apis"));
    watchEvents = registry.counter(KERNEL.get("apiserver_watch_events_total"));
    watchEventSizes = registry.histogram(KERNEL.get("apiserver_watch_events_sizes"));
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
    terminations.labelValues(valuesOf(labels, Integer.toString(labels.code()))).inc();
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
    String[] withDryRun = valuesOf(labels, labels.dryRun());
    String[] withCode = valuesOf(labels, labels.dryRun(), Integer.toString(labels.code()));
    return new RequestSeries(
        total.labelValues(withCode),
        duration.labelValues(withDryRun),
        sliDuration.labelValues(valuesOf(labels)),
        READING.contains(labels.verb())
            ? Optional.of(responseSizes.labelValues(valuesOf(labels)))
            : Optional.empty());
  }

  /// Returns the values of the labels that all metrics of requests start with, and further ones.
  private static String[] valuesOf(RequestLabels labels, String... more) {
    String[] common = {
      labels.component(),
      labels.group(),
      labels.resource(),
      labels.scope(),
      labels.subresource(),
      labels.verb(),
      labels.version()
    };
    String[] all = Arrays.copyOf(common, common.length + more.length);
    System.arraycopy(more, 0, all, common.length, more.length);
    return all;
  }

  /// Counts a long-running request, such as a watch, until the result is closed.
  public LongRunning beginLongRunning(RequestLabels requested) {
    RequestLabels labels = bounded(requested);
    GaugeDataPoint active = longRunning.labelValues(valuesOf(labels));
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
