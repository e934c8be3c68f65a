package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.channel.ConnectionType;
import io.binnacle.backend.raft.channel.Handshake;
import io.binnacle.backend.raft.channel.LocalProcess;
import io.binnacle.backend.raft.channel.PeerDirectory;
import io.binnacle.backend.raft.channel.PeerTraffic;
import io.binnacle.backend.raft.channel.TlsPeerConnections;
import io.binnacle.backend.raft.machine.MemberRegistry;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.peer.membership.Founders;
import io.binnacle.backend.raft.peer.membership.MemberAddressFile;
import io.binnacle.backend.raft.peer.membership.MemberLookup;
import io.binnacle.backend.raft.tls.CertifiedNetwork;
import io.binnacle.backend.raft.tls.PeerCa;
import io.binnacle.backend.raft.tls.TestNetwork;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member can use no id but its own.
@Tag(Tier.FULL)
class MemberCertificateTest {
  private static final byte PROGRESS = 22;

  /// A busy machine may take longer for a handshake than members wait.
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /// The refusal of a caller whose certificate was accepted: the real member is running.
  private static final String RUNNING = "is already running";

  @TempDir private Path directory = Path.of("unset");

  private final Map<String, CertifiedNetwork> networks = new LinkedHashMap<>();
  private final Map<String, RaftBackend> running = new LinkedHashMap<>();

  @AfterEach
  void stop() {
    running.values().forEach(RaftBackend::close);
  }

  private void start(String member, CertifiedNetwork network) throws Exception {
    networks.put(member, network);
    RaftBackend backend =
        TestMembers.backend(
            directory.resolve(member),
            HistoryLimits.NONE,
            LogLimits.DEFAULT,
            Optional.of(network),
            (reason, cause) -> {});
    running.put(member, backend);
    backend.start();
  }

  private RaftBackend backend(String member) {
    return Objects.requireNonNull(running.get(member));
  }

  private CertifiedNetwork network(String member) {
    return Objects.requireNonNull(networks.get(member));
  }

  private Entrance.Join join() {
    Map<String, String> members = new LinkedHashMap<>();
    networks.forEach((name, network) -> members.put(name, network.advertisedAddress()));
    return new Entrance.Join(cluster(), members, false);
  }

  private String cluster() {
    return backend("a").membership().orElseThrow().cluster();
  }

  private String id(String member) throws IOException {
    return Files.readAllLines(directory.resolve(member).resolve("member")).get(1);
  }

  /// Waits until a member can write, which needs a leader that it reaches.
  private void awaitWrite(String member) throws InterruptedException {
    Change change = new Change.Put(Bytes.utf8("/by-" + member), Bytes.utf8("1"), 0);
    Cluster.await(
        () -> {
          try {
            return backend(member)
                    .store()
                    .commit(new Commit(List.of(), List.of(change), Deadline.usual()))
                instanceof CommitResult.Committed;
          } catch (StorageException e) {
            return false;
          }
        });
  }

  /// Calls the member `a` with the certificate of one member and the id of another, and returns why
  /// it refuses.
  private String refusal(String certificate, String id) throws Exception {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    String answer;
    do {
      answer = tryRefusal(certificate, id);
    } while (!answer.contains(RUNNING)
        && !answer.contains("certificate")
        && System.nanoTime() < deadline);
    return answer;
  }

  private String tryRefusal(String certificate, String id) throws Exception {
    LocalProcess self =
        new LocalProcess(id(id), network(id).advertisedAddress(), false, () -> Long.MAX_VALUE);
    Handshake handshake = new Handshake(network(certificate), UUID.fromString(cluster()), self);
    MemberLookup members =
        new MemberLookup(
            () -> MemberRegistry.EMPTY,
            new MemberAddressFile(directory.resolve("a")),
            Founders.NONE);
    try (TlsPeerConnections connections =
        new TlsPeerConnections(
            handshake,
            new PeerDirectory(handshake, members, Map::of),
            new PeerTraffic(),
            _ -> {})) {
      connections
          .call(id("a"), ConnectionType.REQUESTS, PROGRESS, new byte[0])
          .get(60, TimeUnit.SECONDS);
      return "";
    } catch (ExecutionException e) {
      return Objects.toString(e.getCause());
    }
  }

  @Test
  void aMemberUsesOnlyItsOwnIdAlsoAfterARename() throws Exception {
    PeerCa authority = new PeerCa();
    start("a", new CertifiedNetwork(authority, "a", TestNetwork.freePort(), new Entrance.Init()));
    start("b", new CertifiedNetwork(authority, "b", TestNetwork.freePort(), join()));
    int port = TestNetwork.freePort();
    start("c", new CertifiedNetwork(authority, "c", port, join()));
    awaitWrite("b");
    awaitWrite("c");

    assertThat(refusal("b", "b")).contains(RUNNING);
    assertThat(refusal("c", "c")).contains(RUNNING);
    assertThat(refusal("b", "c"))
        .endsWith("its certificate belongs to member " + id("b") + ", not " + id("c"));

    backend("c").close();
    start("c", new CertifiedNetwork(authority, "renamed", port, new Entrance.Init()));
    awaitWrite("c");
    Cluster.await(() -> names().contains("renamed"));
    assertThat(names()).containsExactlyInAnyOrder("a", "b", "renamed");
    assertThat(refusal("c", "c")).contains(RUNNING);
    assertThat(refusal("c", "b"))
        .endsWith("its certificate belongs to member " + id("c") + ", not " + id("b"));
  }

  private List<String> names() {
    try {
      return backend("a").membership().orElseThrow().members().stream().map(Member::id).toList();
    } catch (StorageException e) {
      return List.of();
    }
  }
}
