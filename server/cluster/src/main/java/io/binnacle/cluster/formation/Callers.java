package io.binnacle.cluster.formation;

import io.binnacle.cluster.join.ListedServer;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// The servers that have requested this one's state lately, whether or not it lists them. A request
/// can be replayed, so it only tells where to ask. Thread-safe.
public final class Callers {
  /// Several times as long as a [ClusterMonitor] pauses between calls to a server that is no
  /// member.
  private static final Duration REMEMBERED_FOR = Duration.ofSeconds(15);

  private static final int MAX_CALLERS = 32;

  private final ListedServer self;
  private final LongSupplier nanoTime;

  /// Guarded by this.
  private final Map<ListedServer, Call> calls =
      new TreeMap<>(Comparator.comparing(ListedServer::toString));

  /// What a server says of itself in its request.
  ///
  /// @param api the address of its API, `host:port`
  /// @param cluster the ID of the cluster whose data it has; empty for none
  /// @param callbacks the servers that it calls only because they have called it, as
  ///   `name=host:port`
  public record Caller(String name, String api, String cluster, List<String> callbacks) {}

  private record Call(String cluster, long nanos) {}

  public Callers(ListedServer self, LongSupplier nanoTime) {
    this.self = self;
    this.nanoTime = nanoTime;
  }

  /// Notes the sender of an authenticated request, if the request has its address.
  public synchronized void note(ObjectValue request) {
    // Otherwise two servers would call each other back forever.
    if (request.texts("callbacks").contains(self.toString())) {
      return;
    }
    forgetSilent();
    Call call = new Call(request.text("cluster").orElse(""), nanoTime.getAsLong());
    ListedServer.of(request.text("name").orElse(""), request.text("api").orElse(""))
        .filter(server -> calls.size() < MAX_CALLERS || calls.containsKey(server))
        .ifPresent(server -> calls.put(server, call));
  }

  /// Returns the callers whose [Caller#cluster] matches.
  public synchronized List<ListedServer> ofCluster(Predicate<String> matches) {
    forgetSilent();
    return calls.entrySet().stream()
        .filter(call -> matches.test(call.getValue().cluster()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private void forgetSilent() {
    long now = nanoTime.getAsLong();
    calls.values().removeIf(call -> now - call.nanos() > REMEMBERED_FOR.toNanos());
  }
}
