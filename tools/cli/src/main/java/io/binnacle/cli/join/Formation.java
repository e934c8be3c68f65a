package io.binnacle.cli.join;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.formation.Callers;
import io.binnacle.cluster.formation.ClusterSide;
import io.binnacle.cluster.formation.ClusterState;
import io.binnacle.cluster.formation.ClusterStateFile;
import io.binnacle.cluster.formation.FormationNetwork;
import io.binnacle.cluster.formation.JoinConditions;
import io.binnacle.cluster.formation.ServerState;
import io.binnacle.cluster.formation.ThisServer;
import io.binnacle.cluster.join.FormationRequest;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.cluster.join.MemberResponses;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.FounderId;
import io.binnacle.tls.PeerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings a server without data into the cluster of `--servers`: as one of its founders, as a new
/// member, or in the place of a lost one. One thread calls [#step]; any may call [#respond].
///
/// A second cluster must never be created. So only the first server by name creates one, and only
/// if there was a moment at which no listed server had data or was about to get any: all of them
/// say so twice, from the same processes. The founders are the first voters, so the cluster stores
/// nothing that the loss of a minority of their disks could take away.
final class Formation {
  private static final Logger LOG = LoggerFactory.getLogger(Formation.class);

  /// What matters only if the servers create a cluster.
  ///
  /// @param hasBackups whether this machine has [EarlierBackups], which forbid that
  /// @param peerCaller returns the address of a member that has called the peer port lately
  record Founding(
      boolean encryptsSecrets, boolean hasBackups, Supplier<Optional<String>> peerCaller) {}

  private final ThisServer self;
  private final PeerSettings peers;
  private final boolean storeOnly;
  private final Founding founding;
  private final Path data;
  private final Path pki;
  private final FormationRecord record;
  private final WaitReason waitsFor;
  private final Clock clock;
  private final String process = UUID.randomUUID().toString();
  private final String founderId;
  private final Callers callers;
  private final FoundingCheck foundingCheck;
  private final JoinConditions joinConditions;

  private volatile boolean isJoining;

  /// The server must begin to listen on its ports now.
  Formation(
      ThisServer self,
      PeerSettings peers,
      boolean storeOnly,
      Founding founding,
      Path data,
      WaitReason waitsFor,
      Clock clock,
      LongSupplier nanoTime)
      throws SpiException {
    this.self = self;
    this.peers = peers;
    this.storeOnly = storeOnly;
    this.founding = founding;
    this.data = data;
    this.pki = data.resolve("pki");
    this.record = new FormationRecord(data, new ClusterJoin(data, new SecureRandom()));
    this.waitsFor = waitsFor;
    this.clock = clock;
    this.founderId = FounderId.readOrCreate(pki, self.name(), new SecureRandom());
    this.callers = new Callers(self.listed(), nanoTime);
    this.foundingCheck = new FoundingCheck(self, storeOnly, disks(), this::callingMember, nanoTime);
    this.joinConditions = new JoinConditions(self, founderId, clock, nanoTime);
  }

  private FoundingCheck.State disks() {
    if (ClusterJoin.hasRecord(data) || Files.exists(data.resolve("admin.kubeconfig"))) {
      return FoundingCheck.State.LOST;
    }
    return founding.hasBackups() ? FoundingCheck.State.HAS_BACKUPS : FoundingCheck.State.EMPTY;
  }

  private List<ListedServer> callingMembers() {
    return callers.ofCluster(cluster -> !cluster.isEmpty());
  }

  private Optional<String> callingMember() {
    return callingMembers().stream()
        .map(server -> server.api().text())
        .findFirst()
        .or(founding.peerCaller());
  }

  /// Returns this server's response to any request of another one.
  ObjectValue respond(ObjectValue request) {
    callers.note(request);
    return ServerState.encode(
        new ServerState.WithoutData(
            self.name(),
            (isJoining ? FoundingCheck.State.JOINING : foundingCheck.state()).name(),
            process,
            founderId,
            peers.advertised(),
            foundingCheck.settings(),
            waitsFor.get()));
  }

  /// Makes one attempt.
  ///
  /// @return the settings with which the store starts; empty if the server must try again
  Optional<PeerSettings> step(FormationNetwork network) throws SpiException, InterruptedException {
    List<ListedServer> callbacks =
        callingMembers().stream().filter(caller -> !self.servers().contains(caller)).toList();
    Map<ListedServer, ServerState> states =
        network.states(
            Stream.concat(self.servers().stream(), callbacks.stream()).toList(),
            self.asCaller("", callbacks));
    Optional<String> obstacle = joinConditions.obstacle(states);
    ServerState own = states.get(self.listed());
    if (!(own instanceof ServerState.WithoutData found && found.process().equals(process))) {
      // The server of this name may be running elsewhere, even if the leader cannot reach it.
      return await(
          "its own address in --servers to lead to this process: "
              + (own instanceof ServerState.Unknown unknown
                  ? unknown.error()
                  : "another server responds at " + self.listed().api().text()));
    }
    if (obstacle.isPresent()) {
      return await("the cluster to admit it (" + obstacle.get() + ")");
    }
    if (states.values().stream().anyMatch(ServerState.WithData.class::isInstance)) {
      return join(states, network);
    }
    states.keySet().retainAll(self.servers());
    List<String> obstacles = foundingCheck.obstacles(states);
    if (!obstacles.isEmpty()) {
      return await("a member, or for all servers to be new (" + String.join("; ", obstacles) + ")");
    }
    if (!self.listed().equals(self.servers().getFirst())) {
      return await(self.servers().getFirst().name() + " to create the cluster");
    }
    Map<ListedServer, ServerState> again =
        network.states(self.servers(), self.asCaller("", List.of()));
    return foundingCheck.obstacles(again).isEmpty() && processes(again).equals(processes(states))
        ? Optional.of(found(withoutData(states)))
        : Optional.empty();
  }

  private static List<ServerState.WithoutData> withoutData(Map<ListedServer, ServerState> states) {
    return states.values().stream()
        .filter(ServerState.WithoutData.class::isInstance)
        .map(ServerState.WithoutData.class::cast)
        .toList();
  }

  private static Set<String> processes(Map<ListedServer, ServerState> states) {
    return withoutData(states).stream()
        .map(ServerState.WithoutData::process)
        .collect(Collectors.toSet());
  }

  private Optional<PeerSettings> join(
      Map<ListedServer, ServerState> states, FormationNetwork network)
      throws SpiException, InterruptedException {
    isJoining = true;
    Optional<ClusterSide> checked = ClusterSide.of(states).stream().findFirst();
    ObjectValue request =
        request(FormationRequest.JOIN, peers, storeOnly).with("id", Value.of(founderId));
    List<String> refusals = new ArrayList<>();
    for (Map.Entry<ListedServer, ServerState> server : states.entrySet()) {
      if (!(server.getValue() instanceof ServerState.WithData)) {
        continue;
      }
      ListedServer member = server.getKey();
      ObjectValue offer =
          network.ask(List.of(member), request).getOrDefault(member, ObjectValue.empty());
      // The address may lead to another cluster by now.
      if (offer.has("cluster")
          && checked.map(side -> offer.hasTextAt(side.cluster().id(), "cluster")).orElse(true)) {
        LOG.atInfo().addKeyValue("server", member.name()).log("joining the cluster");
        if (checked.isPresent()) {
          remember(checked.get());
        }
        return Optional.of(record.save(offer, peers));
      }
      refusals.add(member.name() + ": " + offer.text("error").orElse("has restarted"));
    }
    isJoining = false;
    return await("the cluster to admit it (" + String.join("; ", refusals) + ")");
  }

  private void remember(ClusterSide side) throws SpiException {
    boolean replaces =
        side.cluster().members().containsKey(self.name()) && !joinConditions.isFounder(side);
    ClusterState.Machine machine = self.machine(replaces ? clock.millis() : 0);
    try {
      new ClusterStateFile(data)
          .write(side.cluster().joinedBy(self.name(), self.peerAddress(), machine));
    } catch (IOException e) {
      throw CommandErrors.fileFailure(data + ": cannot be written", e);
    }
  }

  private PeerSettings found(List<ServerState.WithoutData> founders) throws SpiException {
    isJoining = true;
    LOG.atInfo()
        .addKeyValue("servers", self.servers())
        .log("no server has data; creating the cluster");
    if (founders.size() == 1) {
      return peers.withEntrance(new Entrance.Init());
    }
    Map<String, String> addresses = new TreeMap<>();
    Map<String, String> ids = new TreeMap<>();
    for (ServerState.WithoutData founder : founders) {
      addresses.put(founder.name(), founder.peerAddress());
      ids.put(founder.name(), founder.id());
    }
    if (Set.copyOf(addresses.values()).size() < addresses.size()) {
      throw CommandErrors.usage(
          "--peer-port: servers on one host need different ports, but they have " + addresses);
    }
    for (SharedKey key :
        List.of(
            SharedKey.CA,
            SharedKey.PEER_CA,
            SharedKey.FRONT_PROXY_CA,
            SharedKey.SERVICE_ACCOUNTS)) {
      key.createIfMissing(pki, clock);
    }
    if (founding.encryptsSecrets()) {
      SharedKey.SECRETS.createIfMissing(pki, clock);
    }
    Entrance.Join cluster =
        new Entrance.Join(UUID.randomUUID().toString(), addresses, /* learner= */ false);
    return record.save(MemberResponses.founding(cluster, ids), peers);
  }

  private Optional<PeerSettings> await(String what) {
    waitsFor.set(what);
    return Optional.empty();
  }

  static ObjectValue request(FormationRequest type, PeerSettings self, boolean storeOnly) {
    return ObjectValue.builder()
        .put("type", type.name())
        .put("name", self.name())
        .put("peerAddress", self.advertised())
        .put("storeOnly", storeOnly)
        .put("features", TextLists.sorted(ThisRelease.get().features()))
        .build();
  }
}
