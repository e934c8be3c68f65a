package io.binnacle.cli.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.cluster.formation.DataVolume;
import io.binnacle.cluster.formation.ServerState;
import io.binnacle.cluster.formation.ThisServer;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.cluster.join.MemberResponses;
import io.binnacle.cluster.join.TextMaps;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import io.binnacle.tls.PeerSettings;
import io.binnacle.tls.SharedPkiFiles;
import io.binnacle.tls.TokenKeyFiles;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Searches for an order of messages, restarts and lost disks in which a second cluster is created.
/// Other servers act between any two messages of a server. No store runs. [OperatorMistakesTest]
/// continues from there.
class FormationTest {
  private static final List<ListedServer> LIST =
      Stream.of("a", "b", "c").map(FormationTest::listed).toList();

  @TempDir private Path folder;

  private final Map<String, Server> servers = new TreeMap<>();
  private Random random = new Random(0);
  private boolean hasFaults;
  private int disks;
  private long nanos;

  private static ListedServer listed(String name) {
    return new ListedServer(name, new HostAndPort(name, 6443));
  }

  private final class Server {
    private final PeerSettings settings;
    private Path data = newDisk();
    private Optional<Formation> waiting = Optional.empty();
    private Optional<PeerSettings> member = Optional.empty();
    private boolean isStepping;
    private boolean hasBackups;

    Server(String name) throws Exception {
      settings =
          new PeerSettings(
              name, InetSocketAddress.createUnresolved(name, 2380), name, new Entrance.Init());
      restart();
    }

    private Path newDisk() throws Exception {
      Path disk = folder.resolve("disk-" + disks++);
      // An RSA key would take most of the test's time.
      TokenKeyFiles.createIfMissing(disk.resolve("pki"), TokenKeyFiles.Algorithm.ECDSA);
      return disk;
    }

    void restart() throws Exception {
      waiting =
          Optional.of(
              new Formation(
                  new ThisServer(
                      listed(settings.name()), settings.advertised(), DataVolume.UNKNOWN, LIST),
                  settings,
                  /* storeOnly= */ false,
                  new Formation.Founding(/* encryptsSecrets= */ true, hasBackups, Optional::empty),
                  data,
                  new WaitReason(data, "waiting"),
                  Clock.systemUTC(),
                  () -> nanos));
    }

    void wipe() throws Exception {
      data = newDisk();
      member = Optional.empty();
      restart();
    }

    void step() throws Exception {
      if (member.isPresent()) {
        return;
      }
      isStepping = true;
      nanos += Duration.ofSeconds(2).toNanos();
      member = waiting.orElseThrow().step(FormationTest.this::ask);
      isStepping = false;
      assertThat(clusters()).hasSizeLessThan(2);
    }

    ObjectValue respond(ObjectValue request) {
      if (member.isEmpty()) {
        return waiting.orElseThrow().respond(request);
      }
      try {
        return request.hasTextAt("STATE", "type")
            ? ObjectValue.of("state", Value.of(ServerState.MEMBER))
            : MemberResponses.founding(
                    (Entrance.Join) member.get().entrance(), member.get().founders())
                .with("files", TextMaps.of(SharedPkiFiles.read(data.resolve("pki"))));
      } catch (SpiException e) {
        throw new AssertionError(e);
      }
    }
  }

  private Set<Entrance> clusters() {
    return servers.values().stream()
        .flatMap(server -> server.member.stream())
        .map(PeerSettings::entrance)
        .collect(Collectors.toSet());
  }

  private Map<ListedServer, ObjectValue> ask(List<ListedServer> asked, ObjectValue request) {
    Map<ListedServer, ObjectValue> responses = new HashMap<>();
    List<ListedServer> order = new ArrayList<>(asked);
    Collections.shuffle(order, random);
    for (ListedServer each : order) {
      ObjectValue response = server(each.name()).respond(request);
      boolean isLost = hasFaults && random.nextInt(15) == 0;
      responses.put(each, isLost ? ObjectValue.of("error", Value.of("lost")) : response);
      while (hasFaults && random.nextBoolean()) {
        act();
      }
    }
    return responses;
  }

  private Server server(String name) {
    return Objects.requireNonNull(servers.get(name));
  }

  private void act() {
    Server server = server(LIST.get(random.nextInt(LIST.size())).name());
    try {
      if (server.isStepping) {
        return;
      }
      if (server.member.isPresent() && random.nextBoolean()) {
        server.wipe();
      } else if (random.nextInt(12) == 0) {
        server.restart();
      } else {
        server.step();
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private void startAll() throws Exception {
    for (ListedServer each : LIST) {
      servers.put(each.name(), new Server(each.name()));
    }
  }

  @Test
  void backupsOnAnyMachinePreventANewClusterButNotAJoin() throws Exception {
    for (ListedServer each : LIST) {
      servers.put(each.name(), new Server(each.name()));
    }
    Server last = server("c");
    last.hasBackups = true;
    last.restart();
    for (Server each : servers.values()) {
      each.step();
    }
    assertThat(clusters()).isEmpty();

    last.hasBackups = false;
    last.restart();
    server("a").step();
    last.hasBackups = true;
    last.restart();
    last.step();

    assertThat(last.member).isPresent();
    assertThat(last.data.resolve("pki/secrets-encryption.yaml"))
        .hasSameTextualContentAs(server("a").data.resolve("pki/secrets-encryption.yaml"));
  }

  @Test
  @Tag(Tier.FULL)
  void noOrderCreatesASecondCluster() throws Exception {
    long seed = TestRun.current().seed(FormationTest.class);
    for (int round = 0; round < TestRun.current().count(20, 500); round++) {
      random = new Random(seed + round);
      startAll();
      hasFaults = true;
      for (int i = 0; i < 60; i++) {
        act();
      }
      hasFaults = false;
      for (Server server : servers.values()) {
        server.step();
      }
      for (Server server : servers.values()) {
        server.step();
      }
      assertThat(servers.values()).allMatch(server -> server.member.isPresent());
    }
  }

  @Test
  void onlyTheFirstServerCreatesTheClusterAndAllAreItsFounders() throws Exception {
    startAll();
    server("b").step();
    assertThat(clusters()).isEmpty();
    server("a").step();
    server("b").step();
    assertThat(server("b").member.orElseThrow().founders()).containsOnlyKeys("a", "b", "c");
    assertThat(server("b").data.resolve("pki/ca.key"))
        .hasSameBinaryContentAs(server("a").data.resolve("pki/ca.key"));
    assertThat(server("b").data.resolve("entrance.json")).content().doesNotContain("PRIVATE KEY");
  }

  @Test
  void aServerWhoseStoreIsMissingPreventsANewCluster() throws Exception {
    startAll();
    Files.writeString(server("c").data.resolve("admin.kubeconfig"), "");
    server("c").restart();
    server("a").step();
    assertThat(clusters()).isEmpty();
  }

  @Test
  void aServerWaitsWhileAnotherProcessHasItsAddress() throws Exception {
    startAll();
    server("a").step();
    Server impostor = new Server("b");
    impostor.step();
    assertThat(impostor.member).isEmpty();
  }

  @Test
  void theRecordOfRelease060IsRead() throws Exception {
    Files.writeString(
        folder.resolve("entrance.json"),
        """
        {"cluster": "7d0b5c9e-0c57-4c0b-9d53-1f0f4d1c2a10", "members": {"a": "a:2380", "b": "b:2380"},
         "founders": {"a": "a-0cc0e3f1", "b": "b-5e1d77a0"}, "bySecret": true}
        """);
    PeerSettings read = SecretJoin.recorded(folder, new Server("a").settings);
    assertThat(read.founders()).containsEntry("b", "b-5e1d77a0");
    assertThat(read.replacesLostMember()).isTrue();
  }
}
