package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A member joins a large store, on an idle machine and on a busy one, while the leader serves.
/// Prints how fast the snapshot was sent, and what limits that.
@Tag(Tier.LONG)
@Tag(Suite.LARGE_SNAPSHOT)
class LargeSnapshotTest {
  private static final long SNAPSHOT_BYTES = 3L << 30;

  /// With its header just within the regions of G1, which would give a larger one twice the room.
  private static final int VALUE_BYTES = (4 << 20) - 64;

  private static final Duration SNAPSHOT_WITHIN = Duration.ofMinutes(30);

  /// One snapshot, when the test says so.
  private static final LogLimits LIMITS = new LogLimits(Long.MAX_VALUE, 16L << 30, 32 << 20);

  @TempDir private Path directory = Path.of("unset");

  static Stream<String> cores() {
    return Stream.of("idle", "busy").filter(TestRun.current()::includes);
  }

  @ParameterizedTest
  @MethodSource("cores")
  void aMemberJoinsWhileTheLeaderServes(String cores) throws Exception {
    long values = SNAPSHOT_BYTES / VALUE_BYTES;
    AtomicBoolean over = new AtomicBoolean();
    try (Cluster cluster = new Cluster(directory, LIMITS)) {
      RaftBackend first = cluster.begin("a");
      fill(first, values);
      long size = snapshot(first);
      int busy = cores.equals("busy") ? Runtime.getRuntime().availableProcessors() : 0;
      for (int i = 0; i < busy; i++) {
        Thread.ofPlatform().daemon().name("busy-" + i).start(() -> work(over));
      }
      TransferLimits limits = TransferLimits.measure(directory, size);
      StorageBackend second;
      try (ServingClient client = new ServingClient(first.store())) {
        long began = System.nanoTime();
        FutureTask<Duration> transfer = new FutureTask<>(() -> watchTransfer(cluster.path("b")));
        Thread.ofPlatform().daemon().start(transfer);
        second = cluster.join("b", false);
        Duration joined = Duration.ofNanos(System.nanoTime() - began);
        long speed = Math.round((size >> 20) / (transfer.get().toMillis() / 1e3));
        System.out.printf(
            "%d MB sent in %d s: %d MB/s, %d %% of the lower of %s; joined after %d s; leader:"
                + " %s%n",
            size >> 20,
            transfer.get().toSeconds(),
            speed,
            100 * speed / limits.lowest(),
            limits,
            joined.toSeconds(),
            client);
        assertThat(client.served()).as("requests at the leader meanwhile").isPositive();
      }
      ReadOptions latest =
          new ReadOptions(Consistency.LINEARIZABLE, OptionalLong.empty(), Deadline.usual());
      assertThat(second.store().count(KeyRange.prefix(Bytes.utf8("/key/")), latest))
          .isEqualTo(values);
      assertThat(second.store().read(key(values - 1), latest).entry().orElseThrow().value())
          .isEqualTo(value(values - 1));
    } finally {
      over.set(true);
    }
  }

  /// Returns how long a member was receiving a snapshot.
  private static Duration watchTransfer(Path member) throws IOException, InterruptedException {
    while (!isReceiving(member)) {
      TimeUnit.MILLISECONDS.sleep(20);
    }
    long began = System.nanoTime();
    while (isReceiving(member)) {
      TimeUnit.MILLISECONDS.sleep(20);
    }
    return Duration.ofNanos(System.nanoTime() - began);
  }

  private static boolean isReceiving(Path member) throws IOException {
    if (!Files.isDirectory(member.resolve("log"))) {
      return false;
    }
    try (Stream<Path> groups = Files.list(member.resolve("log"))) {
      for (Path group : (Iterable<Path>) groups::iterator) {
        String[] received = group.resolve("tmp").toFile().list();
        if (received != null && received.length > 0) {
          return true;
        }
      }
      return false;
    }
  }

  private static void work(AtomicBoolean over) {
    Random random = new Random();
    while (!over.get()) {
      random.nextLong();
    }
  }

  private static void fill(RaftBackend store, long values) throws StorageException {
    for (long i = 0; i < values; ) {
      Change put = new Change.Put(key(i), value(i), 0);
      try {
        store
            .store()
            .commit(new Commit(List.of(), List.of(put), Deadline.after(Duration.ofMinutes(1))));
        i++;
      } catch (StorageException e) {
        // A member that gets no time steps down, and leads again.
        if (e.reason() != StorageException.Code.NO_LEADER) {
          throw e;
        }
      }
    }
  }

  private static Bytes key(long i) {
    return Bytes.utf8("/key/" + i);
  }

  private static Bytes value(long i) {
    byte[] value = new byte[VALUE_BYTES];
    new SplittableRandom(i).nextBytes(value);
    return Bytes.wrap(value);
  }

  /// Returns the size of the snapshot when there is one.
  private long snapshot(RaftBackend store) throws Exception {
    store.member().maintenance().snapshot();
    long until = System.nanoTime() + SNAPSHOT_WITHIN.toNanos();
    while (System.nanoTime() < until) {
      Optional<Path> written = written();
      if (written.isPresent()) {
        return Files.size(written.get());
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
    throw new AssertionError("there was no snapshot within " + SNAPSHOT_WITHIN);
  }

  private Optional<Path> written() throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.filter(path -> path.toString().endsWith(".mapdb")).findFirst();
    }
  }
}
