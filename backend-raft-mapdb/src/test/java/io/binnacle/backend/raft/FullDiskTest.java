package io.binnacle.backend.raft;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.value.StoredValue;
import io.binnacle.files.DurableDirectory;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A store on a disk of its own that runs full: it says so, and loses nothing.
@Tag(Tier.FULL)
class FullDiskTest {
  private static final LogLimits SMALL = new LogLimits(100, 1 << 20);
  private static final int VALUE_BYTES = 20 << 10;
  private static final int ENOUGH = 20_000;

  @TempDir private Path directory = Path.of("unset");
  private final CompletableFuture<String> failed = new CompletableFuture<>();
  private final Map<Integer, Long> acknowledged = new TreeMap<>();

  /// The store's own instances of the values, as a watch cache holds them.
  private final Map<Integer, Bytes> held = new TreeMap<>();

  @BeforeEach
  void mount() throws Exception {
    Files.createDirectories(disk());
    assertThat(run("mount", "-t", "tmpfs", "-o", "size=48m", "tmpfs", disk().toString()))
        .as("mounting a small disk, which needs root")
        .isTrue();
  }

  /// A process that exits closes its files. A store in this JVM leaves that to the garbage
  /// collector, and deleting them would free no space until then.
  private void awaitClosedFiles() throws Exception {
    eventually(
        () -> {
          System.gc();
          return DurableDirectory.list(Path.of("/proc/self/fd")).stream().noneMatch(this::isOnDisk);
        });
  }

  private boolean isOnDisk(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).startsWith(disk());
    } catch (IOException closedMeanwhile) {
      return false;
    }
  }

  @AfterEach
  void unmount() throws Exception {
    run("umount", "--lazy", disk().toString());
  }

  @Test
  void acknowledgedWritesSurviveAFullDisk() throws Exception {
    RaftBackend store = open();
    StorageException failure = fill(store);
    assertThat(failure.reason()).isEqualTo(StorageException.Code.NO_SPACE);
    assertThat(failed).isNotDone();
    // No value has moved to a snapshot or a log file that could not be completed.
    assertThat(held.values())
        .anyMatch(value -> !StoredValue.of(value).orElseThrow().isOnlyInHeap());
    held.forEach(FullDiskTest::assertValue);
    store.close();
    assertThat(acknowledged).isNotEmpty();

    assertThat(run("mount", "-o", "remount,size=400m", disk().toString())).isTrue();
    assertThat(backend().maintenance().verification().orElseThrow().verify()).isEmpty();
    RaftBackend again = open();
    try {
      for (Map.Entry<Integer, Long> write : acknowledged.entrySet()) {
        assertThat(again.store().read(key(write.getKey()), ReadOptions.latest()).entry())
            .as("key %s", write.getKey())
            .hasValueSatisfying(
                entry -> {
                  assertThat(entry.modRevision()).isEqualTo(write.getValue());
                  assertValue(write.getKey(), entry.value());
                });
      }
      put(again, ENOUGH + 1);
    } finally {
      again.close();
    }
  }

  @Test
  void historyThatDoesNotFitIsCompacted() throws Exception {
    RaftBackend store = open();
    try {
      Commit update =
          new Commit(
              List.of(),
              List.of(new Change.Put(key(0), Bytes.wrap(new byte[500 << 10]), 0)),
              Deadline.after(Duration.ofMinutes(10)));
      // Twice the size of the disk.
      for (int i = 0; i < 200; i++) {
        RecordedCluster.retry(() -> store.store().commit(update));
      }
      assertThat(store.maintenance().compactedRevision()).isPositive();
      assertThat(failed).isNotDone();
    } finally {
      store.close();
    }
  }

  @Test
  void withoutSpaceForASnapshotDeletionsStillWorkAndMakeSpace() throws Exception {
    RaftBackend store = open();
    try {
      int keys = 90;
      Bytes large = Bytes.wrap(new byte[100 << 10]);
      for (int i = 0; i < keys; i++) {
        store.store().commit(Commit.create(key(i), large));
      }
      leaveFree(5 << 20);
      store.maintenance().defragment();
      eventually(
          () -> !store.problems().isEmpty() && !store.maintenance().fileProblems().isEmpty());
      assertThatThrownBy(() -> put(store, keys)).hasMessageContaining("no space");
      put(store, 0);

      for (int i = 0; i < keys; i++) {
        store
            .store()
            .commit(new Commit(List.of(), List.of(new Change.Delete(key(i))), Deadline.usual()));
      }

      eventually(() -> store.problems().isEmpty() && store.maintenance().fileProblems().isEmpty());
      put(store, keys);
      assertThat(failed).isNotDone();
    } finally {
      store.close();
    }
  }

  @Test
  void aFollowerIsNotFilledUpAndRejoinsIfItsOwnFilesLeaveNoSpace() throws Exception {
    try (Cluster cluster = new Cluster(directory, SMALL)) {
      RaftBackend leader = cluster.begin("a");
      cluster.join("b", /* learner= */ false);
      // The name puts its files on the small disk.
      String small = String.valueOf(disk().getFileName());
      cluster.join(small, /* learner= */ false);
      leaveFree(24 << 20);
      eventually(
          () ->
              leader.member().maintenance().diskSpace().reports().shortages(12 << 20).size() == 1);

      Bytes large = Bytes.wrap(new byte[400 << 10]);
      int keys = 100;
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < keys; i++) {
                  leader.store().commit(Commit.create(key(i), large));
                }
              })
          .hasMessageContaining("the disk of member %s has no space", small);

      leaveFree(2 << 20);
      eventually(() -> !leader.problems().isEmpty());
      assertThat(leader.problems())
          .extracting(StorageProblem::id)
          .containsExactly(StorageProblem.NO_SPACE);
      leader
          .store()
          .commit(new Commit(List.of(), List.of(new Change.Delete(key(0))), Deadline.usual()));
      assertThat(cluster.failure(small)).isEmpty();
      cluster.stop(small);
      awaitClosedFiles();
      eventually(() -> leader.problems().isEmpty());
      leaveFree(0);
      List<Change> deletions =
          IntStream.range(1, keys).<Change>mapToObj(i -> new Change.Delete(key(i))).toList();
      leader.store().commit(new Commit(List.of(), deletions, Deadline.usual()));
      // The newest revision keeps the values that it has replaced.
      leader
          .maintenance()
          .compact(leader.store().commit(Commit.create(key(keys), Bytes.utf8("1"))).revision());

      RaftBackend rejoined = cluster.start(small);

      RecordedCluster.retry(() -> put(rejoined, 0));
      assertThat(cluster.failure(small)).isEmpty();
    }
  }

  private Path leaveFree(int bytes) throws IOException {
    return Files.write(
        Files.createTempFile(disk(), "other", ""),
        new byte[(int) Files.getFileStore(disk()).getUsableSpace() - bytes]);
  }

  @Test
  void startupReportsAFullDiskImmediately() throws Exception {
    open().close();
    Path other = leaveFree(4 << 20);
    assertThatThrownBy(this::open)
        .isInstanceOfSatisfying(
            StorageException.class,
            e -> assertThat(e.reason()).isEqualTo(StorageException.Code.NO_SPACE))
        .hasMessageContaining("is full: startup requires 8 MB of free space");
    Files.delete(other);
    open().close();
  }

  private StorageException fill(RaftBackend store) {
    for (int i = 0; i < ENOUGH; i++) {
      try {
        put(store, i);
        held.put(i, store.store().read(key(i), ReadOptions.latest()).entry().orElseThrow().value());
      } catch (StorageException e) {
        return e;
      }
    }
    throw new AssertionError("the disk never ran full");
  }

  private void put(RaftBackend store, int i) throws StorageException {
    Change put = new Change.Put(key(i), value(i), 0);
    acknowledged.put(
        i, store.store().commit(new Commit(List.of(), List.of(put), Deadline.usual())).revision());
  }

  private static void assertValue(int i, Bytes found) {
    assertThat(found.equals(value(i))).as("the value of key %s is intact", i).isTrue();
  }

  private static Bytes value(int i) {
    byte[] value = new byte[VALUE_BYTES];
    new Random(i).nextBytes(value);
    return Bytes.wrap(value);
  }

  private static Bytes key(int i) {
    return Bytes.utf8("/key/" + i);
  }

  private Path disk() {
    return directory.resolve("disk");
  }

  private RaftBackend open() throws SpiException {
    RaftBackend store = backend();
    store.start();
    return store;
  }

  private RaftBackend backend() {
    return TestMembers.backend(
        disk().resolve("store"),
        HistoryLimits.NONE,
        SMALL,
        Optional.empty(),
        (reason, cause) -> failed.complete(reason));
  }

  private static boolean run(String... command) throws IOException, InterruptedException {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String printed =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      if (process.waitFor() != 0) {
        System.err.println(String.join(" ", command) + ": " + printed);
        return false;
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
