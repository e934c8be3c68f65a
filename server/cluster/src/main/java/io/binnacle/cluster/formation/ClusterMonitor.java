package io.binnacle.cluster.formation;

import io.binnacle.apimachinery.cache.LogRateLimiter;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.threads.TimerCoalescing;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the cluster of a server with data with those of the servers that it lists, that are its
/// members, or that call it. Needs no quorum. Thread-safe.
///
/// Its calls also keep a server that has lost its data from creating a second cluster.
public final class ClusterMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterMonitor.class);

  /// For servers that were not members of this cluster when last asked.
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private static final Duration INTERVAL_FOR_MEMBERS = Duration.ofSeconds(30);
  private static final Duration INTERVAL_AT_STARTUP = Duration.ofMillis(100);
  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(10);

  /// A lost response or an election must not let clients write to the fenced cluster.
  private static final Duration OTHER_CLUSTER_REMEMBERED_FOR = Duration.ofSeconds(15);

  private final ThisServer self;
  private final OwnCluster own;
  private final FormationNetwork network;
  private final Clock clock;
  private final LongSupplier nanoTime;
  private final Callers callers;
  private final long startedAt;

  /// Held while servers are asked; guards the next two fields.
  private final ReentrantLock lock = new ReentrantLock();

  private final Map<ListedServer, Response> responses = new LinkedHashMap<>();
  private long refreshedAt;

  /// Empty until the listed servers have been compared with the started store.
  private volatile Optional<ClusterView> view = Optional.empty();

  private volatile Optional<String> fence =
      Optional.of("this server is comparing its cluster with those of the other servers");

  private record Response(ServerState state, long nanos) {}

  public ClusterMonitor(
      ThisServer self,
      OwnCluster own,
      FormationNetwork network,
      Clock clock,
      LongSupplier nanoTime) {
    this.self = self;
    this.own = own;
    this.network = network;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.callers = new Callers(self.listed(), nanoTime);
    this.startedAt = nanoTime.getAsLong();
    this.refreshedAt = startedAt;
  }

  /// Responds to a [FormationRequest#STATE].
  public ObjectValue respond(ObjectValue request) {
    callers.note(request);
    List<String> servers = self.servers().stream().map(ListedServer::toString).toList();
    Optional<ClusterState> cluster = own.refresh();
    return ServerState.encode(
        new ServerState.WithData(self.name(), servers, clock.millis(), cluster));
  }

  /// Runs until interrupted. Can start before the store, to ask the other servers meanwhile.
  public void run() throws InterruptedException {
    LogRateLimiter<String> failures = new LogRateLimiter<>(nanoTime);
    while (true) {
      try {
        step();
      } catch (RuntimeException e) {
        if (failures.tryAcquire(e.toString())) {
          LOG.atWarn()
              .setCause(e)
              .log("cannot compare the cluster with the other servers; retrying");
        }
      }
      if (view.isPresent()) {
        TimerCoalescing.sleep(INTERVAL);
      } else {
        Thread.sleep(INTERVAL_AT_STARTUP);
      }
    }
  }

  /// Asks the servers that are due.
  public void step() throws InterruptedException {
    check(/* asksAll= */ false);
  }

  /// Asks all servers now.
  public void checkAll() throws InterruptedException {
    check(/* asksAll= */ true);
  }

  private void check(boolean asksAll) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      Optional<ClusterState> cluster = own.current();
      String id = cluster.map(ClusterState::id).orElse("");
      Set<ListedServer> servers = expectedServers(cluster);
      List<ListedServer> callbacks =
          callers.ofCluster(_ -> true).stream()
              .filter(caller -> !servers.contains(caller))
              .toList();
      servers.addAll(callbacks);
      boolean hasChanged =
          responses.keySet().retainAll(servers)
              || !cluster
                  .map(ClusterState::hasQuorum)
                  .equals(view.map(last -> last.own().hasQuorum()));
      if (view.isEmpty() && responses.keySet().containsAll(servers)) {
        // Startup waits for this, and need not wait for the members.
        compare();
      }
      List<ListedServer> due =
          servers.stream().filter(server -> asksAll || isDue(server, cluster)).toList();
      boolean isOutdated = hasChanged || !due.isEmpty() || hasPassed(refreshedAt, REFRESH_INTERVAL);
      if (isOutdated) {
        refreshedAt = nanoTime.getAsLong();
        // First, so that a member that has just started is not taken for a wrong item of the list.
        own.refresh();
        network
            .states(due, self.asCaller(id, callbacks))
            .forEach((server, state) -> note(server, state, id));
      }
      compare();
      if (isOutdated) {
        own.save();
      }
    } finally {
      lock.unlock();
    }
  }

  private Set<ListedServer> expectedServers(Optional<ClusterState> cluster) {
    Set<ListedServer> servers = new LinkedHashSet<>(self.servers());
    for (String name : cluster.map(ClusterState::members).orElse(Map.of()).keySet()) {
      if (self.item(name).isEmpty() && !name.equals(self.name())) {
        cluster
            .flatMap(known -> known.machine(name))
            .flatMap(machine -> ListedServer.of(name, machine.api()))
            .ifPresent(servers::add);
      }
    }
    return servers;
  }

  private boolean isDue(ListedServer server, Optional<ClusterState> cluster) {
    Response last = responses.get(server);
    if (last == null) {
      return true;
    }
    boolean isMember = cluster.filter(known -> isMember(server, last.state(), known)).isPresent();
    return hasPassed(last.nanos(), isMember ? INTERVAL_FOR_MEMBERS : INTERVAL);
  }

  private boolean isMember(ListedServer server, ServerState state, ClusterState cluster) {
    return ServerState.clusterOf(state)
            .filter(theirs -> theirs.id().equals(cluster.id()))
            .isPresent()
        && cluster.member(server.name()).filter(ClusterState.KnownMember::reachable).isPresent()
        && !callers.ofCluster(theirs -> !theirs.equals(cluster.id())).contains(server);
  }

  private void note(ListedServer server, ServerState state, String cluster) {
    Response last = responses.get(server);
    Optional<ClusterState> other =
        Optional.ofNullable(last)
            .filter(response -> !hasPassed(response.nanos(), OTHER_CLUSTER_REMEMBERED_FOR))
            .flatMap(response -> ServerState.clusterOf(response.state()))
            .filter(theirs -> theirs.hasQuorum() && !theirs.id().equals(cluster));
    boolean isPause =
        state instanceof ServerState.Unknown
            || ServerState.clusterOf(state)
                .filter(
                    now ->
                        !now.hasQuorum()
                            && other.filter(before -> before.id().equals(now.id())).isPresent())
                .isPresent();
    if (other.isPresent() && isPause) {
      return;
    }
    responses.put(server, new Response(state, nanoTime.getAsLong()));
  }

  private void compare() {
    if (!own.isKnown()) {
      return;
    }
    Map<ListedServer, ServerState> states = new LinkedHashMap<>();
    responses.forEach((server, response) -> states.put(server, response.state()));
    ClusterView next = new ClusterView(self, own.learnFrom(states.values()), states);
    // A doubt does not stop a server that is serving.
    boolean isEarly = !hasPassed(startedAt, OTHER_CLUSTER_REMEMBERED_FOR);
    Optional<String> doubt = fence.flatMap(_ -> next.doubtAfterRestore(isEarly));
    Optional<String> reason = next.fence().or(() -> doubt);
    if (reason.isPresent() && !reason.equals(fence)) {
      LOG.atError()
          .addKeyValue("reason", reason.get())
          .log("rejecting requests, since another cluster may be serving them");
    } else if (reason.isEmpty() && fence.isPresent() && view.isPresent()) {
      LOG.atInfo().log("no other cluster takes precedence; serving requests");
    }
    view = Optional.of(next);
    fence = reason;
  }

  private boolean hasPassed(long since, Duration duration) {
    return nanoTime.getAsLong() - since >= duration.toNanos();
  }

  /// Returns why this server must serve nothing that needs a quorum.
  public Optional<String> fence() {
    return fence;
  }

  public List<Finding> findings() {
    return view.map(last -> new ServerListChecks(last).findings(clock.instant())).orElse(List.of());
  }

  /// Returns why members that seem to be down are out, by their names.
  public Map<String, StorageProblem> memberProblems() {
    return view.map(ClusterView::memberProblems).orElse(Map.of());
  }
}
