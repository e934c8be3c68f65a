package io.binnacle.cli.join;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.cli.error.CommandErrors;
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

  /// The other servers, as far as they have proved that they have the secret.
  interface Network {
    /// Returns the response of each server, or an object with the field `error`.
    Map<ListedServer, ObjectValue> ask(List<ListedServer> servers, ObjectValue request)
        throws SpiException, InterruptedException;
  }

  /// What matters only if the servers create a cluster.
  ///
  /// @param hasBackups whether this machine has [EarlierBackups], which forbid that
  record Founding(boolean encryptsSecrets, boolean hasBackups) {}

  private enum State {
    EMPTY("has no data"),
    /// May have received a cluster's keys.
    JOINING("is joining"),
    /// A missing store is not a first start: its disk may only be unmounted.
    LOST("has been a member, but has no store; restore it, or empty its data directory"),
    HAS_BACKUPS(
        "has no data, but backups of a cluster; restore one, or move them away and restart it");

    private final String description;

    State(String description) {
      this.description = description;
    }
  }

  private final List<ListedServer> servers;
  private final PeerSettings self;
  private final boolean storeOnly;
  private final Founding founding;
  private final Path pki;
  private final FormationRecord record;
  private final Clock clock;
  private final String process = UUID.randomUUID().toString();
  private final String founderId;
  private final State idle;

  private volatile State state;
  private String waitsFor = "";

  /// @param servers sorted by name; includes this one
  Formation(
      List<ListedServer> servers,
      PeerSettings self,
      boolean storeOnly,
      Founding founding,
      Path data,
      Clock clock)
      throws SpiException {
    this.servers = List.copyOf(servers);
    this.self = self;
    this.storeOnly = storeOnly;
    this.founding = founding;
    this.pki = data.resolve("pki");
    this.record = new FormationRecord(data, new ClusterJoin(data, new SecureRandom()));
    this.clock = clock;
    this.founderId = FounderId.readOrCreate(pki, self.name(), new SecureRandom());
    if (ClusterJoin.hasRecord(data) || Files.exists(data.resolve("admin.kubeconfig"))) {
      this.idle = State.LOST;
    } else {
      this.idle = founding.hasBackups() ? State.HAS_BACKUPS : State.EMPTY;
    }
    this.state = idle;
  }

  /// Returns this server's response to any request of another one.
  ObjectValue respond() {
    return ObjectValue.builder()
        .put("state", state.name())
        .put("process", process)
        .put("id", founderId)
        .put("peerAddress", self.advertised())
        .put("settings", settings())
        .build();
  }

  /// What founders must agree on.
  private String settings() {
    return servers + (storeOnly ? " with --store-only" : "");
  }

  /// Makes one attempt.
  ///
  /// @return the settings with which the store starts; empty if the server must try again
  Optional<PeerSettings> step(Network network) throws SpiException, InterruptedException {
    ObjectValue question = request(FormationRequest.STATE, self, storeOnly);
    Map<ListedServer, ObjectValue> states = network.ask(servers, question);
    ListedServer own =
        servers.stream()
            .filter(server -> server.name().equals(self.name()))
            .findFirst()
            .orElseThrow();
    ObjectValue ownState = states.getOrDefault(own, ObjectValue.empty());
    if (!ownState.hasTextAt(process, "process")) {
      // The server of this name may be running elsewhere, even if the leader cannot reach it.
      return await(
          "its own address in --servers to lead to this process: "
              + ownState.text("error").orElse("another server responds at " + own.api().text()));
    }
    List<ListedServer> members =
        servers.stream()
            .filter(
                server ->
                    states
                        .getOrDefault(server, ownState)
                        .hasTextAt(MemberResponses.MEMBER, "state"))
            .toList();
    if (!members.isEmpty()) {
      return join(members, network);
    }
    List<String> obstacles = new ArrayList<>();
    states.forEach(
        (server, found) ->
            obstacle(found).ifPresent(why -> obstacles.add(server.name() + ": " + why)));
    if (!obstacles.isEmpty()) {
      return await("a member, or for all servers to be new (" + String.join("; ", obstacles) + ")");
    }
    if (!own.equals(servers.getFirst())) {
      return await(servers.getFirst().name() + " to create the cluster");
    }
    return states.equals(network.ask(servers, question))
        ? Optional.of(found(states))
        : Optional.empty();
  }

  private Optional<String> obstacle(ObjectValue server) {
    if (!server.hasTextAt(State.EMPTY.name(), "state")) {
      return server
          .text("error")
          .or(
              () ->
                  Stream.of(State.values())
                      .filter(known -> server.hasTextAt(known.name(), "state"))
                      .map(known -> known.description)
                      .findAny())
          .or(() -> Optional.of("has an unknown state"));
    }
    return server.hasTextAt(settings(), "settings")
        ? Optional.empty()
        : Optional.of("has other settings, " + server.text("settings").orElse(""));
  }

  private Optional<PeerSettings> join(List<ListedServer> members, Network network)
      throws SpiException, InterruptedException {
    state = State.JOINING;
    ObjectValue request =
        request(FormationRequest.JOIN, self, storeOnly).with("id", Value.of(founderId));
    List<String> refusals = new ArrayList<>();
    for (ListedServer member : members) {
      ObjectValue offer =
          network.ask(List.of(member), request).getOrDefault(member, ObjectValue.empty());
      if (offer.has("cluster")) {
        LOG.atInfo().addKeyValue("server", member.name()).log("joining the cluster");
        return Optional.of(record.save(offer, self));
      }
      refusals.add(member.name() + ": " + offer.text("error").orElse("has no data"));
    }
    state = idle;
    return await("the cluster to admit it (" + String.join("; ", refusals) + ")");
  }

  private PeerSettings found(Map<ListedServer, ObjectValue> states) throws SpiException {
    state = State.JOINING;
    LOG.atInfo().addKeyValue("servers", servers).log("no server has data; creating the cluster");
    if (servers.size() == 1) {
      return self.withEntrance(new Entrance.Init());
    }
    Map<String, String> addresses = new TreeMap<>();
    Map<String, String> ids = new TreeMap<>();
    states.forEach(
        (server, found) -> {
          addresses.put(server.name(), found.text("peerAddress").orElse(""));
          ids.put(server.name(), found.text("id").orElse(""));
        });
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
    return record.save(MemberResponses.founding(cluster, ids), self);
  }

  private Optional<PeerSettings> await(String what) {
    if (!what.equals(waitsFor)) {
      waitsFor = what;
      LOG.atInfo().addKeyValue("waitsFor", what).log("this server has no data yet");
    }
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
