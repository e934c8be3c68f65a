package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.tls.TestNetwork;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import jdk.jfr.consumer.RecordingStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members get a snapshot of the store, whatever happens on the way.
@Tag(Tier.FULL)
class SnapshotTransferTest {
  private static final int VALUE_BYTES = 1 << 20;
  private static final int VALUES = 16;
  private static final long HALF = (long) VALUES * VALUE_BYTES / 2;

  /// A snapshot is due after few bytes, and the log before it goes at once.
  private static final LogLimits SMALL = new LogLimits(1000, 4 << 20, 1 << 20);

  @TempDir private Path directory = Path.of("unset");

  @SuppressWarnings("NullAway.Init")
  private Cluster cluster;

  @SuppressWarnings("NullAway.Init")
  private RaftBackend first;

  @BeforeEach
  void fill() throws Exception {
    cluster = new Cluster(directory, SMALL);
    first = cluster.begin("a");
    for (int i = 0; i < VALUES; i++) {
      put(i, i);
    }
    snapshotNow();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aSentSnapshotIsReadOnceAndNotHashed() throws Exception {
    long size = Files.size(snapshots("a").getLast());
    DigestCounter digests = new DigestCounter();
    try (RecordingStream reads = new RecordingStream()) {
      long[] read = new long[1];
      String sent = snapshots("a").getLast().toString();
      reads.enable("jdk.FileRead").withoutThreshold();
      reads.onEvent(
          "jdk.FileRead",
          event -> {
            if (sent.equals(event.getString("path"))) {
              read[0] += Math.max(0, event.getLong("bytesRead"));
            }
          });
      reads.startAsync();
      StorageBackend second = cluster.join("b", false);
      reads.stop();
      assertSame(second);
      assertThat(read[0]).isEqualTo(size);
      assertThat(digests.digestsOf(size)).isZero();
    }
    assertNothingLeft("b");
  }

  @Test
  void aTransferContinuesAfterTheConnectionBroke() throws Exception {
    int port = TestNetwork.freePort();
    try (Gateway gateway = new Gateway(port, HALF, Gateway.Harm.CUT)) {
      assertSame(cluster.join("b", false, port, gateway.port()));
      gateway.awaitHarm();
      assertThat(gateway.passed()).isLessThan(HALF * 3);
    }
    assertNothingLeft("b");
  }

  @Test
  void aSnapshotThatNewerOnesReplacedIsSentToItsEnd() throws Exception {
    int port = TestNetwork.freePort();
    Path sent = snapshots("a").getLast();
    try (Gateway gateway = new Gateway(port, HALF, Gateway.Harm.HOLD)) {
      FutureTask<RaftBackend> joining =
          inBackground(() -> cluster.join("b", false, port, gateway.port()));
      gateway.awaitHarm();
      for (int i = 0; Files.exists(sent); i++) {
        put(i % VALUES, 1000 + i);
        snapshotNow();
      }
      gateway.goOn();
      assertSame(joining.get());
      // A second snapshot would be needed if the log after the first were gone.
      assertThat(gateway.passed()).isLessThan(HALF * 4);
    }
    assertNothingLeft("b");
  }

  /// Its watches get no events meanwhile.
  @Test
  void aMemberThatFellBehindIsNotReadyWhileItReceivesASnapshot() throws Exception {
    int port = TestNetwork.freePort();
    long joinBytes = Files.size(snapshots("a").getLast());
    try (Gateway gateway = new Gateway(port, joinBytes + HALF, Gateway.Harm.HOLD)) {
      RaftBackend learner = cluster.join("b", true, port, gateway.port());
      // The only voter keeps leading, but sends nothing.
      first.setStalled(true);
      put(0, 1000);
      first.maintenance().purging().orElseThrow().purgeHistory();
      first.setStalled(false);
      gateway.awaitHarm();
      Cluster.await(() -> learner.health().message().contains("is receiving a snapshot"));
      assertThat(learner.health().readable()).isFalse();
      gateway.goOn();
      Cluster.await(() -> learner.health().readable());
    }
  }

  @Test
  void filesReceivedBeforeAMemberStoppedAreRemoved() throws Exception {
    int port = TestNetwork.freePort();
    try (Gateway gateway = new Gateway(port, HALF, Gateway.Harm.HOLD)) {
      FutureTask<RaftBackend> joining =
          inBackground(() -> cluster.join("b", false, port, gateway.port()));
      gateway.awaitHarm();
      assertThat(received("b")).isNotEmpty();
      assertThat(cluster.member("b").health().message()).contains("is receiving a snapshot");
      cluster.stop("b");
      gateway.goOn();
      joining.cancel(true);
      assertSame(cluster.start("b"));
    }
    assertNothingLeft("b");
  }

  @Test
  void aMemberThatEndedWhileASnapshotWasPutInPlaceStartsAgain() throws Exception {
    Path own = Objects.requireNonNull(snapshots("a").getLast().getParent());
    cluster.stop("a");
    Files.move(own, own.resolveSibling("sm.tmp20260102-030405.678"));
    first = cluster.start("a");
    assertThat(first.store().revision(Consistency.LINEARIZABLE)).isGreaterThanOrEqualTo(VALUES);
    assertNothingLeft("a");
  }

  private void put(int key, int seed) throws StorageException {
    byte[] value = new byte[VALUE_BYTES];
    new Random(seed).nextBytes(value);
    Change put = new Change.Put(Bytes.utf8("/key/" + key), Bytes.wrap(value), 0);
    first.store().commit(new Commit(List.of(), List.of(put), Deadline.usual()));
  }

  /// Returns when there is one of everything that was written so far.
  private void snapshotNow() throws Exception {
    long applied = first.membership().orElseThrow().members().getFirst().appliedIndex();
    Cluster.await(
        () -> {
          try {
            first.member().maintenance().snapshot();
            return snapshots("a").stream().anyMatch(file -> index(file) >= applied);
          } catch (StorageException e) {
            throw new IllegalStateException(e);
          }
        });
  }

  private static long index(Path snapshot) {
    String name = snapshot.getFileName().toString();
    return Long.parseLong(name.substring(name.lastIndexOf('-') + 1, name.indexOf('.')), 16);
  }

  private static <T> FutureTask<T> inBackground(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  private void assertSame(StorageBackend other) throws Exception {
    Cluster.await(() -> other.health().readable());
    long revision = other.store().revision(Consistency.LINEARIZABLE);
    assertThat(other.maintenance().hash(revision).digest())
        .isEqualTo(first.maintenance().hash(revision).digest());
  }

  private void assertNothingLeft(String name) {
    assertThat(received(name)).isEmpty();
    assertThat(below(name))
        .noneMatch(path -> path.toString().contains("sm.tmp") || path.toString().endsWith(".md5"));
  }

  private List<Path> received(String name) {
    return below(name).stream().filter(path -> path.toString().contains("/tmp/snapshot-")).toList();
  }

  private List<Path> snapshots(String name) {
    return below(name).stream().filter(path -> path.toString().endsWith(".mapdb")).toList();
  }

  /// What the log's library keeps for a member.
  private List<Path> below(String name) {
    return LiveFiles.find(cluster.path(name).resolve("log"), _ -> true);
  }
}
