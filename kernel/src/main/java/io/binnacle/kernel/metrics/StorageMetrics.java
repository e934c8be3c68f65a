package io.binnacle.kernel.metrics;

import static io.binnacle.kernel.metrics.MetricTable.KERNEL;

import io.binnacle.spi.model.GroupVersionResource;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The metrics of the watch cache and of requests to the store, with kube-apiserver's names, labels
/// and buckets. Thread-safe.
public final class StorageMetrics {
  private final Histogram requestDuration;
  private final Counter requests;
  private final Counter requestErrors;
  private final Histogram readWait;
  private final Counter storeLists;
  private final Counter fetchedObjects;
  private final Counter initialEvents;
  private final Counter terminatedWatchers;

  private final Map<GroupVersionResource, ResourceMeter> meters = new ConcurrentHashMap<>();

  /// The same by qualified name: the versions of a resource have one meter.
  private final Map<String, ResourceMeter> metersByName = new ConcurrentHashMap<>();

  private volatile Supplier<Collection<CacheState>> caches = List::of;
  private volatile Predicate<GroupVersionResource> isHidden = _ -> false;

  /// The state of a resource in the watch cache.
  public record CacheState(GroupVersionResource resource, int objects, long revision) {}

  /// What nearly every resource counts. A time series of the Prometheus client for each would take
  /// twenty times as much memory.
  private enum Count {
    INITIALIZATIONS,
    EVENTS,
    CONSISTENT_READS,
    LISTS,
    EXAMINED_OBJECTS,
    RETURNED_OBJECTS
  }

  public StorageMetrics(MetricRegistry registry) {
    requestDuration = registry.histogram(KERNEL.get("etcd_request_duration_seconds"));
    requests = registry.counter(KERNEL.get("etcd_requests_total"));
    requestErrors = registry.counter(KERNEL.get("etcd_request_errors_total"));
    registerCount(
        registry, "apiserver_watch_cache_events_received_total", Labels.EMPTY, Count.EVENTS);
    registerCount(registry, "apiserver_storage_events_received_total", Labels.EMPTY, Count.EVENTS);
    registerCount(
        registry, "apiserver_watch_cache_events_dispatched_total", Labels.EMPTY, Count.EVENTS);
    registerCount(
        registry,
        "apiserver_watch_cache_initializations_total",
        Labels.EMPTY,
        Count.INITIALIZATIONS);
    readWait = registry.histogram(KERNEL.get("apiserver_watch_cache_read_wait_seconds"));
    registerCount(
        registry,
        "apiserver_watch_cache_consistent_read_total",
        Labels.of("fallback", "false", "success", "true"),
        Count.CONSISTENT_READS);
    registerCount(registry, "apiserver_cache_list_total", Labels.of("index", ""), Count.LISTS);
    registerCount(
        registry,
        "apiserver_cache_list_fetched_objects_total",
        Labels.of("index", ""),
        Count.EXAMINED_OBJECTS);
    registerCount(
        registry,
        "apiserver_cache_list_returned_objects_total",
        Labels.EMPTY,
        Count.RETURNED_OBJECTS);
    storeLists = registry.counter(KERNEL.get("apiserver_storage_list_total"));
    fetchedObjects = registry.counter(KERNEL.get("apiserver_storage_list_fetched_objects_total"));
    initialEvents = registry.counter(KERNEL.get("apiserver_init_events_total"));
    terminatedWatchers = registry.counter(KERNEL.get("apiserver_terminated_watchers_total"));
    registry.gaugesFrom(
        KERNEL.get("apiserver_storage_objects"),
        series -> shownCaches().forEach((name, cache) -> series.call(cache.objects(), name)));
    registerState(registry, "apiserver_resource_objects", CacheState::objects);
    registerState(registry, "apiserver_watch_cache_resource_version", CacheState::revision);
  }

  private void registerCount(MetricRegistry registry, String name, Labels constant, Count count) {
    registry.countersFrom(
        KERNEL.get(name),
        constant,
        series -> metersByName.values().forEach(meter -> meter.report(count, series)));
  }

  private void registerState(
      MetricRegistry registry, String name, ToDoubleFunction<CacheState> value) {
    registry.gaugesFrom(
        KERNEL.get(name),
        series -> {
          for (CacheState cache : shownCaches().values()) {
            series.call(
                value.applyAsDouble(cache), cache.resource().group(), cache.resource().resource());
          }
        });
  }

  private Map<String, CacheState> shownCaches() {
    return caches.get().stream()
        .filter(cache -> !isHidden.test(cache.resource()))
        .collect(Collectors.toMap(c -> c.resource().qualifiedResource(), c -> c, (a, _) -> a));
  }

  /// Sets what tells the state of the watch cache.
  public void showCaches(Supplier<Collection<CacheState>> states) {
    caches = states;
  }

  /// Leaves some resources out of the metrics about that state.
  public void hideCaches(Predicate<GroupVersionResource> resources) {
    isHidden = resources;
  }

  /// Returns what records the metrics of a resource.
  public ResourceMeter of(GroupVersionResource resource) {
    ResourceMeter existing = meters.get(resource);
    return existing == null ? meters.computeIfAbsent(resource, this::ofAllVersions) : existing;
  }

  private ResourceMeter ofAllVersions(GroupVersionResource resource) {
    return metersByName.computeIfAbsent(
        resource.qualifiedResource(),
        _ -> new ResourceMeter(resource.group(), resource.resource()));
  }

  /// Records the metrics of one resource. Time series appear when they have a value.
  @SuppressWarnings("EnumOrdinal") // Only an index into `counts`.
  public final class ResourceMeter {
    private final String group;
    private final String resource;
    private final Map<String, RequestSeries> requestsByOperation = new ConcurrentHashMap<>();
    private final AtomicLongArray counts = new AtomicLongArray(Count.values().length);

    /// Null until the cache is used; then all its time series appear.
    private volatile Histogram.@Nullable Series readWaits;

    private ResourceMeter(String group, String resource) {
      this.group = group;
      this.resource = resource;
    }

    /// Records a request to the store.
    ///
    /// @param operation `create`, `update`, `delete`, `get` or `list`
    /// @param nanos how long it took
    public void recordRequest(String operation, long nanos) {
      RequestSeries series =
          requestsByOperation.computeIfAbsent(
              operation,
              _ ->
                  new RequestSeries(
                      requests.labelValues(group, operation, resource),
                      requestDuration.labelValues(group, operation, resource)));
      series.count.inc();
      series.duration.observe(nanos / 1e9);
    }

    public void countRequestError(String operation) {
      requestErrors.labelValues(group, operation, resource).inc();
    }

    /// Counts that all objects were loaded.
    public void countInitialization() {
      counts.incrementAndGet(Count.INITIALIZATIONS.ordinal());
    }

    /// Counts changes that the cache received from the store and passed on to watches.
    public void countEvents(int count) {
      add(Count.EVENTS, count);
    }

    /// Records a read that waited until the cache had all acknowledged writes.
    public void recordConsistentRead(long nanos) {
      readWaits().observe(nanos / 1e9);
      add(Count.CONSISTENT_READS, 1);
    }

    /// Records a list that was answered from the cache.
    ///
    /// @param examined the number of objects that its selectors were applied to
    public void recordList(int examined, int returned) {
      add(Count.LISTS, 1);
      add(Count.EXAMINED_OBJECTS, examined);
      add(Count.RETURNED_OBJECTS, returned);
    }

    /// Records that a list has read its objects from the store, since the cache no longer has its
    /// revision.
    public void recordStoreList(int fetched, long nanos) {
      recordRequest("list", nanos);
      storeLists.labelValues(group, resource).inc();
      fetchedObjects.labelValues(group, resource).inc(fetched);
    }

    /// Counts the events with which a watch begins.
    public void countInitialEvents(int count) {
      if (count > 0) {
        initialEvents.labelValues(group, resource).inc(count);
      }
    }

    /// Counts a watch that was ended because its client reads too slowly.
    public void countTerminatedWatcher() {
      terminatedWatchers.labelValues(group, resource).inc();
    }

    private void add(Count count, int amount) {
      // A resource's counts are reported once it has this series.
      readWaits();
      counts.addAndGet(count.ordinal(), amount);
    }

    private Histogram.Series readWaits() {
      Histogram.Series series = readWaits;
      if (series == null) {
        // Two threads may get here: both get the same time series.
        series = readWait.labelValues(group, resource);
        readWaits = series;
      }
      return series;
    }

    private void report(Count count, CounterWithCallback.Callback series) {
      long value = counts.get(count.ordinal());
      if (count == Count.INITIALIZATIONS ? value > 0 : readWaits != null) {
        series.call((double) value, group, resource);
      }
    }
  }

  private record RequestSeries(CounterDataPoint count, Histogram.Series duration) {}
}
