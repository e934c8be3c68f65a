package io.binnacle.kernel.metrics;

import io.binnacle.spi.model.GroupVersionResource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The metrics of the watch cache and of requests to the store, with kube-apiserver's names, labels
/// and buckets. Thread-safe.
public final class StorageMetrics {
  private static final double[] WAITS = {
    0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3
  };

  private final HistogramFamily requestDuration =
      new HistogramFamily(
          "etcd_request_duration_seconds",
          "Etcd request latency in seconds for each operation and object type.",
          RequestMetrics.DURATIONS,
          "group",
          "operation",
          "resource");
  private final CounterFamily requests =
      counter(
          "etcd_requests_total",
          "Etcd request counts for each operation and object type.",
          "group",
          "operation",
          "resource");
  private final CounterFamily requestErrors =
      counter(
          "etcd_request_errors_total",
          "Etcd failed request counts for each operation and object type.",
          "group",
          "operation",
          "resource");
  private final CounterFamily eventsReceived =
      byResource(
          "apiserver_watch_cache_events_received_total",
          "Counter of events received in watch cache broken by resource type.");
  private final CounterFamily storageEventsReceived =
      byResource(
          "apiserver_storage_events_received_total",
          "Number of etcd events received split by kind.");
  private final CounterFamily eventsDispatched =
      byResource(
          "apiserver_watch_cache_events_dispatched_total",
          "Counter of events dispatched in watch cache broken by resource type.");
  private final CounterFamily initializations =
      byResource(
          "apiserver_watch_cache_initializations_total",
          "Counter of watch cache initializations broken by resource type.");
  private final HistogramFamily readWait =
      new HistogramFamily(
          "apiserver_watch_cache_read_wait_seconds",
          "Histogram of time spent waiting for a watch cache to become fresh.",
          WAITS,
          "group",
          "resource");
  private final CounterFamily consistentReads =
      counter(
          "apiserver_watch_cache_consistent_read_total",
          "Counter for consistent reads from cache.",
          "fallback",
          "group",
          "resource",
          "success");
  private final CounterFamily lists =
      counter(
          "apiserver_cache_list_total",
          "Number of LIST requests served from watch cache",
          "group",
          "index",
          "resource");
  private final CounterFamily listedObjects =
      counter(
          "apiserver_cache_list_fetched_objects_total",
          "Number of objects read from watch cache in the course of serving a LIST request",
          "group",
          "index",
          "resource");
  private final CounterFamily returnedObjects =
      byResource(
          "apiserver_cache_list_returned_objects_total",
          "Number of objects returned for a LIST request from watch cache");
  private final CounterFamily storeLists =
      byResource("apiserver_storage_list_total", "Lists that were read from the store.");
  private final CounterFamily fetchedObjects =
      byResource(
          "apiserver_storage_list_fetched_objects_total",
          "Objects that lists have read from the store.");
  private final CounterFamily initialEvents =
      byResource("apiserver_init_events_total", "Events with which watches have begun.");
  private final CounterFamily terminatedWatchers =
      byResource(
          "apiserver_terminated_watchers_total",
          "Watches that were ended because their clients read too slowly.");
  private final StateGauges storedObjects =
      new StateGauges("apiserver_storage_objects", "Number of stored objects.", "resource");
  private final StateGauges objects =
      new StateGauges(
          "apiserver_resource_objects", "Number of stored objects.", "group", "resource");
  private final StateGauges revisions =
      new StateGauges(
          "apiserver_watch_cache_resource_version",
          "Current resource version of watch cache broken by resource type.",
          "group",
          "resource");

  private final List<MetricFamily<?>> families =
      List.of(
          requestDuration,
          requests,
          requestErrors,
          eventsReceived,
          storageEventsReceived,
          eventsDispatched,
          initializations,
          readWait,
          consistentReads,
          lists,
          listedObjects,
          returnedObjects,
          storeLists,
          fetchedObjects,
          initialEvents,
          terminatedWatchers);

  private final Map<GroupVersionResource, ResourceMeter> meters = new ConcurrentHashMap<>();
  private volatile Supplier<Collection<CacheState>> caches = List::of;

  /// The state of a resource in the watch cache.
  public record CacheState(GroupVersionResource resource, int objects, long revision) {}

  private static CounterFamily counter(String name, String help, String... labels) {
    return CounterFamily.counter(name, help, labels);
  }

  private static CounterFamily byResource(String name, String help) {
    return counter(name, help, "group", "resource");
  }

  /// Sets what tells the state of the watch cache.
  ///
  /// @param states returns one state for each resource
  public void showCaches(Supplier<Collection<CacheState>> states) {
    caches = states;
  }

  /// Returns what records the metrics of a resource.
  public ResourceMeter of(GroupVersionResource resource) {
    ResourceMeter existing = meters.get(resource);
    return existing == null
        ? meters.computeIfAbsent(resource, r -> new ResourceMeter(r.group(), r.resource()))
        : existing;
  }

  /// Records the metrics of one resource. Time series appear when they have a value.
  public final class ResourceMeter {
    private final String group;
    private final String resource;
    private final Map<String, RequestSeries> requestsByOperation = new ConcurrentHashMap<>();
    private volatile @Nullable CacheSeries cacheSeries;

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
                      requests.series(group, operation, resource),
                      requestDuration.series(group, operation, resource)));
      series.count.increment();
      series.duration.observe(nanos / 1e9);
    }

    public void countRequestError(String operation) {
      requestErrors.series(group, operation, resource).increment();
    }

    /// Counts that all objects were loaded.
    public void countInitialization() {
      initializations.series(group, resource).increment();
    }

    /// Counts changes that the cache received from the store and passed on to watches.
    public void countEvents(int count) {
      CacheSeries series = cacheSeries();
      series.storageEventsReceived.add(count);
      series.eventsReceived.add(count);
      series.eventsDispatched.add(count);
    }

    /// Records a read that waited until the cache had all acknowledged writes.
    public void recordConsistentRead(long nanos) {
      CacheSeries series = cacheSeries();
      series.readWait.observe(nanos / 1e9);
      series.consistentReads.increment();
    }

    /// Records a list that was answered from the cache.
    ///
    /// @param examined the number of objects that its selectors were applied to
    public void recordList(int examined, int returned) {
      CacheSeries series = cacheSeries();
      series.lists.increment();
      series.examinedObjects.add(examined);
      series.returnedObjects.add(returned);
    }

    /// Records that a list has read its objects from the store, since the cache no longer has its
    /// revision.
    public void recordStoreList(int fetched, long nanos) {
      recordRequest("list", nanos);
      storeLists.series(group, resource).increment();
      fetchedObjects.series(group, resource).add(fetched);
    }

    /// Counts the events with which a watch begins.
    public void countInitialEvents(int count) {
      if (count > 0) {
        initialEvents.series(group, resource).add(count);
      }
    }

    /// Counts a watch that was ended because its client reads too slowly.
    public void countTerminatedWatcher() {
      terminatedWatchers.series(group, resource).increment();
    }

    private CacheSeries cacheSeries() {
      CacheSeries existing = cacheSeries;
      if (existing != null) {
        return existing;
      }
      // Two threads may create it: both get the same time series.
      CacheSeries created =
          new CacheSeries(
              storageEventsReceived.series(group, resource),
              eventsReceived.series(group, resource),
              eventsDispatched.series(group, resource),
              readWait.series(group, resource),
              consistentReads.series("false", group, resource, "true"),
              lists.series(group, "", resource),
              listedObjects.series(group, "", resource),
              returnedObjects.series(group, resource));
      cacheSeries = created;
      return created;
    }
  }

  private record CacheSeries(
      CounterFamily.Series storageEventsReceived,
      CounterFamily.Series eventsReceived,
      CounterFamily.Series eventsDispatched,
      HistogramFamily.Series readWait,
      CounterFamily.Series consistentReads,
      CounterFamily.Series lists,
      CounterFamily.Series examinedObjects,
      CounterFamily.Series returnedObjects) {}

  private record RequestSeries(CounterFamily.Series count, HistogramFamily.Series duration) {}

  void write(ScrapeOutput out) {
    families.forEach(family -> family.write(out));
    Collection<CacheState> states = caches.get();
    storedObjects.write(
        states,
        out,
        state ->
            storedObjects
                .startLine(out, state.resource().qualifiedResource())
                .endLine(state.objects()));
    writeStates(objects, states, CacheState::objects, out);
    writeStates(revisions, states, CacheState::revision, out);
  }

  private static void writeStates(
      StateGauges gauges,
      Collection<CacheState> states,
      ToLongFunction<CacheState> value,
      ScrapeOutput out) {
    gauges.write(
        states,
        out,
        state ->
            gauges
                .startLine(out, state.resource().group(), state.resource().resource())
                .endLine(value.applyAsLong(state)));
  }
}
