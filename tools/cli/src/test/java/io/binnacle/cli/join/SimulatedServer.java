package io.binnacle.cli.join;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.cluster.doctor.Doctor;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.doctor.LocalServer;
import io.binnacle.cluster.doctor.SharedSettings;
import io.binnacle.cluster.doctor.Survey;
import io.binnacle.cluster.formation.ClusterMonitor;
import io.binnacle.cluster.formation.ClusterState;
import io.binnacle.cluster.formation.ClusterStateFile;
import io.binnacle.cluster.formation.DataVolume;
import io.binnacle.cluster.formation.FencedBackend;
import io.binnacle.cluster.formation.OwnCluster;
import io.binnacle.cluster.formation.ServerState;
import io.binnacle.cluster.formation.ThisServer;
import io.binnacle.cluster.join.JoinOffers;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.cluster.join.MemberResponses;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.embeddedserver.MemoryDirectory;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.FounderId;
import io.binnacle.tls.PeerSettings;
import io.binnacle.tls.SharedPkiFiles;
import io.binnacle.tls.TokenKeyFiles;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A machine with a server that has the product's classes for formation and diagnosis, and a
/// [SimulatedStore]. Its leader admits whoever has been offered a place, so that each guard of the
/// joining server is the only one.
final class SimulatedServer {
  final String name;
  final String host;

  /// Whether it is meant for another cluster that was set up from the same template.
  final boolean isForeign;

  List<ListedServer> list = List.of();

  /// Empty if its file is missing.
  String secret = "shared";

  boolean isIsolated;
  boolean isMounted = true;

  /// Whether the operator has given it up.
  boolean isRetired;

  Disk volume = new Disk();

  /// Has the data directory while the volume is not mounted.
  Disk root = new Disk();

  private final SimulatedSite site;
  private Optional<ProcessState> process = Optional.empty();

  long startedAt;
  private long lastPeerCall = -1000;

  static final class Disk {
    final Path data = MemoryDirectory.create();
    Optional<SimulatedRaft.Replica> replica = Optional.empty();

    /// For how long all other servers could ask its server, the last time that it ran.
    int secondsHeard;
  }

  private sealed interface ProcessState {}

  private record Waiting(Formation formation, WaitReason reason) implements ProcessState {}

  private record Serving(
      SimulatedStore store,
      ClusterMonitor monitor,
      StorageBackend fenced,
      MemberResponses responses)
      implements ProcessState {}

  SimulatedServer(SimulatedSite site, String name, String host, boolean isForeign) {
    this.site = site;
    this.name = name;
    this.host = host;
    this.isForeign = isForeign;
  }

  ListedServer item() {
    return new ListedServer(name, new HostAndPort(host, 6443));
  }

  String peerAddress() {
    return host + ":2380";
  }

  Disk disk() {
    return isMounted ? volume : root;
  }

  /// Replaces the disk that is in use by an empty one.
  void wipe() {
    stop();
    if (isMounted) {
      volume = new Disk();
    } else {
      root = new Disk();
    }
  }

  boolean isRunning() {
    return process.isPresent();
  }

  boolean reaches(SimulatedServer other) {
    return equals(other) || (!isIsolated && !other.isIsolated);
  }

  /// Whether the two run, and can exchange requests.
  boolean talksTo(SimulatedServer other) {
    return isRunning() && other.isRunning() && reaches(other) && sharesSecretWith(other);
  }

  boolean sharesSecretWith(SimulatedServer other) {
    return !secret.isEmpty() && secret.equals(other.secret);
  }

  private Optional<Serving> serving() {
    return process.filter(Serving.class::isInstance).map(Serving.class::cast);
  }

  Optional<SimulatedStore> store() {
    return serving().map(Serving::store);
  }

  Optional<SimulatedRaft> raft() {
    return store().map(SimulatedStore::raft);
  }

  boolean isReady() {
    return serving().filter(running -> running.fenced().health().writable()).isPresent();
  }

  Optional<String> waitsFor() {
    return process.filter(Waiting.class::isInstance).map(each -> ((Waiting) each).reason().get());
  }

  void stop() {
    process = Optional.empty();
  }

  void restart() throws Exception {
    stop();
    startedAt = site.now();
    lastPeerCall = -1000;
    Path data = disk().data;
    if (disk().replica.isPresent()) {
      process =
          disk().replica.filter(store -> !store.isRejected).isPresent()
              ? Optional.of(serve())
              : Optional.empty();
      return;
    }
    // An RSA key would take most of the test's time.
    TokenKeyFiles.createIfMissing(data.resolve("pki"), TokenKeyFiles.Algorithm.ECDSA);
    WaitReason reason = new WaitReason(data, "waiting");
    Formation.Founding founding =
        new Formation.Founding(
            /* encryptsSecrets= */ false,
            /* hasBackups= */ false,
            () -> Optional.of("a member").filter(_ -> site.now() - lastPeerCall <= 10));
    process =
        Optional.of(
            new Waiting(
                new Formation(
                    self(),
                    peers(),
                    /* storeOnly= */ false,
                    founding,
                    data,
                    reason,
                    site.clock(),
                    site::nanoTime),
                reason));
  }

  private ThisServer self() {
    DataVolume place =
        isMounted || !site.showsMounts
            ? new DataVolume("/data/", "/store/")
            : new DataVolume("/", "/data/store/");
    return new ThisServer(item(), peerAddress(), place, list);
  }

  private PeerSettings peers() {
    return new PeerSettings(
        name, InetSocketAddress.createUnresolved(host, 2380), host, new Entrance.Init());
  }

  private Serving serve() throws SpiException {
    SimulatedRaft.Replica replica = disk().replica.orElseThrow();
    Path data = disk().data;
    PeerSettings peers = SecretJoin.recorded(data, peers());
    SimulatedStore store = new SimulatedStore(site, this, replica);
    OwnCluster own =
        new OwnCluster(
            self(),
            store,
            new ClusterStateFile(data),
            List.copyOf(peers.founders().values()),
            () -> ClusterState.Origin.unrecorded(replica.created, /* isNew= */ true));
    ClusterMonitor monitor =
        new ClusterMonitor(self(), own, this::ask, site.clock(), site::nanoTime);
    JoinOffers offers =
        new JoinOffers(
            store.membership(),
            Optional.empty(),
            List::of,
            /* storeOnly= */ false,
            data.resolve("pki"));
    return new Serving(
        store,
        monitor,
        new FencedBackend(store, monitor::fence),
        new MemberResponses(peers, offers, monitor::respond));
  }

  /// Does what the server does in one second.
  void tick() throws Exception {
    if (process.isEmpty()) {
      return;
    }
    switch (process.get()) {
      case Waiting waiting -> {
        Optional<PeerSettings> entered = waiting.formation().step(this::ask);
        if (entered.isPresent()) {
          createStore(entered.get());
          restart();
        }
      }
      case Serving serving -> {
        addToVoters(serving.store());
        serving.monitor().step();
        if (serving.store().hasQuorum()) {
          serving.store().raft().lastInQuorum.put(serving.store().replica().member, site.now());
          boolean isHeard =
              site.servers.stream()
                  .allMatch(other -> other.isForeign || other.isRetired || other.talksTo(this));
          disk().secondsHeard = isHeard ? disk().secondsHeard + 1 : 0;
        }
        callPeers(serving.store().replica());
      }
    }
  }

  private void createStore(PeerSettings entered) throws SpiException {
    Path pki = disk().data.resolve("pki");
    String founderId = FounderId.read(pki, name).orElseThrow();
    FounderId.delete(pki);
    boolean isFounder = entered.founders().containsValue(founderId);
    SimulatedRaft raft;
    if (entered.entrance() instanceof Entrance.Join join) {
      Optional<SimulatedRaft> existing = site.cluster(join.cluster());
      raft = existing.isPresent() ? existing.get() : site.found(this, join.cluster());
      if (existing.isEmpty()) {
        entered
            .founders()
            .forEach(
                (founder, id) ->
                    raft.voters.put(
                        id,
                        new SimulatedRaft.Voter(
                            founder, join.members().getOrDefault(founder, ""))));
      } else if (!isFounder) {
        site.rules.checkAdmission(this, raft);
      }
    } else {
      raft = site.found(this, site.newId());
      raft.voters.put(founderId, new SimulatedRaft.Voter(name, peerAddress()));
      for (SharedKey key : List.of(SharedKey.CA, SharedKey.PEER_CA, SharedKey.FRONT_PROXY_CA)) {
        key.createIfMissing(pki, site.clock());
      }
    }
    SimulatedRaft.Replica replica = raft.new Replica(founderId, site.clock().instant());
    replica.known = Map.copyOf(raft.voters);
    disk().replica = Optional.of(replica);
    addToVoters(new SimulatedStore(site, this, replica));
  }

  private void addToVoters(SimulatedStore own) {
    SimulatedRaft raft = own.raft();
    String id = own.replica().member;
    if (own.replica().isVoter() || raft.removed.contains(id)) {
      return;
    }
    for (SimulatedServer other : site.servers) {
      Optional<SimulatedStore> leader =
          other.store().filter(store -> store.raft().equals(raft) && store.hasQuorum());
      if (leader.isPresent() && reaches(other)) {
        leader.get().remove(name);
        if (raft.idOf(name).isEmpty()) {
          raft.voters.put(id, new SimulatedRaft.Voter(name, peerAddress()));
          own.replica().catchUp();
        }
        return;
      }
    }
  }

  /// Returns the running servers whose peer port this one calls.
  List<SimulatedServer> calledPeers() {
    Set<String> addresses =
        store().stream()
            .flatMap(store -> store.replica().known.values().stream())
            .map(SimulatedRaft.Voter::peerAddress)
            .collect(Collectors.toSet());
    return site.servers.stream()
        .filter(other -> !equals(other) && other.isRunning() && reaches(other))
        .filter(other -> addresses.contains(other.peerAddress()))
        .toList();
  }

  private void callPeers(SimulatedRaft.Replica own) {
    for (SimulatedServer other : calledPeers()) {
      other.lastPeerCall = site.now();
      Optional<SimulatedRaft.Replica> theirs = other.store().map(SimulatedStore::replica);
      if (theirs.filter(replica -> rejects(replica, own)).isPresent()) {
        own.isRejected = true;
        stop();
      }
    }
  }

  private static boolean rejects(SimulatedRaft.Replica callee, SimulatedRaft.Replica caller) {
    SimulatedRaft raft = caller.raft();
    if (callee.raft().equals(raft)) {
      return raft.removed.contains(caller.member) && !callee.known.containsKey(caller.member);
    }
    return raft.isSuperseded && callee.raft().source.equals(Optional.of(raft));
  }

  private Map<ListedServer, ObjectValue> ask(List<ListedServer> asked, ObjectValue request) {
    Map<ListedServer, ObjectValue> responses = new LinkedHashMap<>();
    for (ListedServer item : asked) {
      Optional<SimulatedServer> other =
          site.at(item).filter(each -> each.isRunning() && reaches(each));
      boolean lacksSecret = other.filter(each -> !sharesSecretWith(each)).isPresent();
      responses.put(
          item,
          other.isPresent() && !lacksSecret
              ? other.get().respond(request)
              : ServerState.encode(
                  new ServerState.Unknown(
                      lacksSecret ? "no secret" : "cannot connect", lacksSecret)));
    }
    return responses;
  }

  private ObjectValue respond(ObjectValue request) {
    try {
      return switch (process.orElseThrow()) {
        case Waiting waiting -> waiting.formation().respond(request);
        case Serving serving -> serving.responses().apply(request);
      };
    } catch (ApiException refusal) {
      return ObjectValue.of("error", Value.of(refusal.status().message()));
    }
  }

  /// Returns the problems that `doctor` finds on a server with data.
  List<Finding> doctor() throws InterruptedException {
    if (serving().isEmpty()) {
      return List.of();
    }
    Serving serving = serving().get();
    serving.monitor().checkAll();
    LocalServer local =
        new LocalServer() {
          @Override
          public SharedSettings settings() {
            return SharedSettings.UNKNOWN;
          }

          @Override
          public List<Finding> findings() {
            return serving.monitor().findings();
          }

          @Override
          public List<Finding> objectFindings() {
            return List.of();
          }

          @Override
          public Map<String, StorageProblem> memberProblems() {
            return serving.monitor().memberProblems();
          }
        };
    Survey unused = new Survey(serving.fenced(), name, site.clock(), Duration.ZERO);
    return new Doctor(serving.fenced(), name, local, unused).diagnose().problems();
  }

  /// Makes this server's disk the only member of a new cluster, as `restore` and `recover` do.
  void restore(SimulatedSite.Backup backup) throws Exception {
    wipe();
    long bump = site.clock().millis();
    SimulatedRaft raft =
        site.add(
            new SimulatedRaft(site.newId(), Optional.of(backup.source()), backup.writes(), bump));
    SimulatedRaft.Replica replica = raft.new Replica(name + "-restored", site.clock().instant());
    raft.voters.put(replica.member, new SimulatedRaft.Voter(name, peerAddress()));
    replica.catchUp();
    SharedPkiFiles.write(disk().data.resolve("pki"), backup.keys());
    new ClusterStateFile(disk().data)
        .writeRestored(
            replica.created,
            backup.revision(),
            bump,
            backup.source().isSuperseded ? backup.source().id : "");
    disk().replica = Optional.of(replica);
  }

  SimulatedSite.Backup backUp() throws SpiException {
    SimulatedRaft.Replica replica = disk().replica.orElseThrow();
    return new SimulatedSite.Backup(
        replica.raft(),
        List.copyOf(replica.raft().writes.subList(0, replica.applied)),
        SharedPkiFiles.read(disk().data.resolve("pki")));
  }

  @Override
  public String toString() {
    return item().toString();
  }
}
