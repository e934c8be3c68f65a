package io.binnacle.dashboard.server;

import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.metrics.OutcomeCounts;
import io.binnacle.kernel.metrics.RecentRequests;
import io.binnacle.kernel.metrics.RecentRequests.Interval;
import io.binnacle.kernel.metrics.RequestLabels;
import io.binnacle.kernel.metrics.RequestMetrics;
import io.binnacle.kernel.metrics.RequestMetrics.RequestTotal;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// Handles `/binnacle/load`, which reports how busy this server is, and `/binnacle/objects`, the
/// number of objects by resource. The work for a response does not depend on the number of objects.
/// Thread-safe.
public final class LoadHandler {
  private final RequestMetrics requests;
  private final ProcessUsage process;
  private final Supplier<Map<GroupVersionResource, Integer>> objectCounts;

  /// @param objectCounts returns how many objects each resource has
  public LoadHandler(
      RequestMetrics requests, Supplier<Map<GroupVersionResource, Integer>> objectCounts) {
    this.requests = requests;
    this.process = new ProcessUsage();
    this.objectCounts = objectCounts;
  }

  public PathHandler routes() {
    return new Router(
        Route.get("/binnacle/load", _ -> Response.json(load())),
        Route.get("/binnacle/objects", _ -> Response.json(objects())));
  }

  private ObjectValue load() {
    return ObjectValue.builder()
        .put("process", process.read())
        .put("recent", recent(requests.recent().intervals()))
        .put("longRunning", requests.longRunning())
        .put("requests", totals())
        .build();
  }

  /// The last minutes by columns: each is a list with a number for each interval, the oldest first.
  private static ObjectValue recent(List<Interval> intervals) {
    return ObjectValue.builder()
        .put("intervalSeconds", RecentRequests.INTERVAL.toSeconds())
        .put(
            "successes",
            list(intervals, interval -> NumberValue.of(interval.outcomes().successes())))
        .put(
            "clientErrors",
            list(intervals, interval -> NumberValue.of(interval.outcomes().clientErrors())))
        .put(
            "serverErrors",
            list(intervals, interval -> NumberValue.of(interval.outcomes().serverErrors())))
        .put("medianSeconds", list(intervals, interval -> seconds(interval.median())))
        .put("percentile99Seconds", list(intervals, interval -> seconds(interval.percentile99())))
        .build();
  }

  /// What requests are counted together, whatever their version, scope and status are.
  private record RequestKind(String verb, String resource) {
    static RequestKind of(RequestLabels labels) {
      String qualified =
          new GroupVersionResource(labels.group(), labels.version(), labels.resource())
              .qualifiedResource();
      return new RequestKind(
          labels.verb(),
          labels.subresource().isEmpty() ? qualified : qualified + "/" + labels.subresource());
    }
  }

  private static final class KindTotal {
    private final OutcomeCounts outcomes = new OutcomeCounts();
    private double seconds;

    void add(RequestTotal total) {
      outcomes.add(total.labels().code(), total.count());
      seconds += total.seconds();
    }
  }

  private ListValue totals() {
    Map<RequestKind, KindTotal> kinds =
        new TreeMap<>(Comparator.comparing(RequestKind::resource).thenComparing(RequestKind::verb));
    for (RequestTotal total : requests.totals()) {
      if (!total.labels().resource().isEmpty()) {
        kinds.computeIfAbsent(RequestKind.of(total.labels()), _ -> new KindTotal()).add(total);
      }
    }
    return list(
        List.copyOf(kinds.entrySet()),
        entry ->
            ObjectValue.builder()
                .put("verb", entry.getKey().verb())
                .put("resource", entry.getKey().resource())
                .put("successes", entry.getValue().outcomes.successes())
                .put("clientErrors", entry.getValue().outcomes.clientErrors())
                .put("serverErrors", entry.getValue().outcomes.serverErrors())
                .put("seconds", NumberValue.of(entry.getValue().seconds))
                .build());
  }

  private ObjectValue objects() {
    return ObjectValue.of(
        "resources",
        list(
            List.copyOf(objectCounts.get().entrySet()),
            entry ->
                ObjectValue.builder()
                    .put("group", entry.getKey().group())
                    .put("resource", entry.getKey().resource())
                    .put("objects", entry.getValue())
                    .build()));
  }

  private static <T> ListValue list(List<T> items, Function<T, Value> toJson) {
    return new ListValue(items.stream().map(toJson).toList());
  }

  private static NumberValue seconds(Duration duration) {
    return NumberValue.of(duration.toNanos() / 1e9);
  }
}
