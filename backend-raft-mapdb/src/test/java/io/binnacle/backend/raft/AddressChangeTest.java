package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.tls.TestNetwork;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members change their addresses, and copies of their directories do not take their place.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class AddressChangeTest {
  private static final List<String> ALL = List.of("a", "b", "c");

  @TempDir private Path directory = Path.of("unset");

  @SuppressWarnings("NullAway.Init")
  private Cluster cluster;

  private final List<String> keys = new ArrayList<>();

  @BeforeEach
  void begin() throws Exception {
    cluster = new Cluster(directory, LogLimits.DEFAULT);
    cluster.begin("a");
    assertServing(List.of("a"));
  }

  @AfterEach
  void closeCluster() {
    cluster.close();
  }

  private void growToThree() throws Exception {
    cluster.join("b", false);
    cluster.join("c", false);
    assertServing(ALL);
  }

  /// Checks that each member takes a write, has all earlier ones, and has stored the addresses.
  private void assertServing(List<String> names) throws Exception {
    for (String name : names) {
      String key = "/" + keys.size();
      Cluster.await(() -> tryPut(name, key));
      keys.add(key);
      for (String written : keys) {
        assertThat(ClusterTest.read(cluster.member(name), written)).isEqualTo("kept");
      }
    }
    List<String> addresses = names.stream().map(this::address).toList();
    for (String name : names) {
      Cluster.await(() -> listedAddresses(name).containsAll(addresses));
      Cluster.await(() -> storedAddresses(name).containsAll(addresses));
      assertThat(cluster.failure(name)).isEmpty();
    }
  }

  private boolean tryPut(String name, String key) {
    try {
      ClusterTest.put(cluster.member(name), key, "kept");
      return true;
    } catch (StorageException e) {
      return false;
    }
  }

  private String address(String name) {
    return "127.0.0.1:" + cluster.port(name);
  }

  private List<String> listedAddresses(String name) {
    try {
      return cluster.member(name).member().membership().members().stream()
          .map(Member::address)
          .toList();
    } catch (StorageException e) {
      return List.of();
    }
  }

  private List<String> storedAddresses(String name) {
    try {
      return Files.readAllLines(cluster.path(name).resolve("peers")).stream()
          .map(line -> line.substring(line.lastIndexOf('\t') + 1))
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private void move(String name, int... peerPorts) throws IOException {
    int port = TestNetwork.freePort();
    cluster.move(name, port, port, peerPorts);
  }

  private void start(List<String> names) throws Exception {
    for (String name : names) {
      cluster.start(name);
    }
  }

  /// Stops a member, and copies its directory to that of the server `copy`, at a new address.
  private void stopAndCopy(String name) throws IOException {
    cluster.stop(name);
    Path original = cluster.path(name);
    for (Path file : LiveFiles.find(original, _ -> true)) {
      Files.copy(file, cluster.path("copy").resolve(original.relativize(file)));
    }
    move("copy");
  }

  private void assertCopyIsRejected(String reason) {
    assertThatThrownBy(() -> cluster.start("copy")).hasMessageContaining(reason);
    cluster.stop("copy");
  }

  @Test
  void membersMoveOneAtATimeAndAsAMajority() throws Exception {
    growToThree();
    for (String name : ALL) {
      cluster.stop(name);
      move(name);
      cluster.start(name);
      assertServing(ALL);
    }

    // The two learn of each other from the one that stays.
    for (String name : List.of("a", "b")) {
      cluster.stop(name);
      move(name);
    }
    start(List.of("a", "b"));
    assertServing(ALL);
  }

  @Test
  void allMembersMoveAndRestartFromSnapshotsWithTheOldAddresses() throws Exception {
    growToThree();
    for (String name : ALL) {
      cluster.member(name).member().maintenance().snapshot();
      Cluster.await(
          () ->
              !LiveFiles.find(cluster.path(name), file -> file.toString().endsWith(".mapdb"))
                  .isEmpty());
    }
    ALL.forEach(cluster::stop);
    move("c");
    move("a", cluster.port("c"));
    move("b", cluster.port("c"));
    start(ALL);
    assertServing(ALL);

    ALL.forEach(cluster::stop);
    ALL.forEach(name -> cluster.move(name, cluster.port(name), cluster.port(name)));
    Path peers = cluster.path("a").resolve("peers");
    FileTime written = Files.getLastModifiedTime(peers);
    start(ALL);
    assertServing(ALL);
    assertThat(Files.getLastModifiedTime(peers))
        .as("replaying the log must not bring back the old addresses")
        .isEqualTo(written);
  }

  @Test
  void twoMembersSwapTheirAddresses() throws Exception {
    cluster.join("b", false);
    List<String> both = List.of("a", "b");
    assertServing(both);
    both.forEach(cluster::stop);
    int ofA = cluster.port("a");
    cluster.move("a", cluster.port("b"), cluster.port("b"));
    cluster.move("b", ofA, ofA);
    start(both);
    assertServing(both);
  }

  @Test
  void theOnlyMemberMovesRejectsItsCopyAndAcceptsOthers() throws Exception {
    cluster.stop("a");
    move("a");
    cluster.start("a");
    assertServing(List.of("a"));
    cluster.join("b", true);
    assertServing(List.of("a", "b"));
    cluster.stop("b");

    stopAndCopy("a");
    cluster.start("a");
    assertCopyIsRejected("is already running at " + address("a"));
    assertServing(List.of("a"));
  }

  @Test
  void aCopyThatCannotReachTheOriginalIsRejectedByTheOthersForGood() throws Exception {
    growToThree();
    stopAndCopy("b");
    Path peers = cluster.path("copy").resolve("peers");
    String nowhere = "127.0.0.1:" + TestNetwork.freePort();
    Files.writeString(peers, Files.readString(peers).replace(address("b"), nowhere));
    cluster.start("b");

    assertCopyIsRejected("is already running at " + address("b"));
    assertServing(ALL);

    cluster.stop("b");
    assertCopyIsRejected("was rejected as a copy");
  }

  @Test
  void aCopyThatAdvertisesTheAddressOfTheOriginalStops() throws Exception {
    growToThree();
    stopAndCopy("b");
    cluster.move("copy", cluster.port("copy"), cluster.port("b"));
    cluster.start("b");

    cluster.start("copy");
    Cluster.await(() -> cluster.failure("copy").isPresent());
    assertThat(cluster.failure("copy").orElseThrow()).contains("the second server is a duplicate");
    assertServing(ALL);
  }

  @Test
  void anOutdatedCopyDoesNotReplaceAStoppedMember() throws Exception {
    growToThree();
    stopAndCopy("b");
    cluster.start("b");
    assertServing(ALL);
    assertServing(ALL);
    cluster.stop("b");

    assertCopyIsRejected("has an outdated copy");
    cluster.start("b");
    assertServing(ALL);
  }

  @Test
  void theDirectoryThatAMemberLeftBehindDoesNotReplaceIt() throws Exception {
    growToThree();
    stopAndCopy("b");
    cluster.start("copy");
    assertServing(List.of("a", "copy", "c"));

    cluster.start("b");
    Cluster.await(() -> cluster.failure("b").isPresent());
    assertThat(cluster.failure("b").orElseThrow()).contains("running at " + address("copy"));
    assertServing(List.of("a", "copy", "c"));
  }
}
