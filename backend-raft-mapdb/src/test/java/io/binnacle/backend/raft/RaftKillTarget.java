package io.binnacle.backend.raft;

import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/// The process that [RaftKillTest] kills: puts keys and prints each acknowledged one with its
/// revision and the number of its value. Exits if it reads a value that it did not write.
final class RaftKillTarget {
  static final int WRITERS = 8;

  /// After so many rounds the same keys come again, so that many rounds do not make a large store.
  static final int ROUNDS_OF_KEYS = 8;

  private static final int KEYS = 200;

  /// Small, so that snapshots are written, and files of the log closed and removed, at every
  /// moment.
  static final LogLimits LIMITS = new LogLimits(200, 1 << 20);

  private RaftKillTarget() {}

  public static void main(String[] args) throws SpiException, InterruptedException {
    RaftBackend store =
        TestMembers.backend(
            Path.of(args[0]),
            new HistoryLimits(Duration.ofMillis(200), 0),
            LIMITS,
            Optional.empty(),
            (reason, cause) -> {});
    store.start();
    int round = Integer.parseInt(args[1]) % ROUNDS_OF_KEYS;
    List<Thread> threads = new ArrayList<>();
    for (int writer = 0; writer < WRITERS; writer++) {
      String prefix = "/round" + round + "/" + writer + "/";
      threads.add(Thread.ofPlatform().start(() -> write(store, prefix)));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private static void write(RaftBackend store, String prefix) {
    try {
      for (int i = 0; ; i++) {
        String key = prefix + i % KEYS;
        Change put = new Change.Put(Bytes.utf8(key), value(Bytes.utf8(key), i), 0);
        long revision =
            store.store().commit(new Commit(List.of(), List.of(put), Deadline.usual())).revision();
        System.out.println(key + " " + revision + " " + i + " .");

        // An older value, which may have moved to a file meanwhile.
        Bytes older = Bytes.utf8(prefix + i / 2 % KEYS);
        checkedNumber(store.store().read(older, ReadOptions.latest()).entry().orElseThrow());
      }
    } catch (StorageException | RuntimeException e) {
      System.err.println(e);
      Runtime.getRuntime().halt(1);
    }
  }

  /// Returns a value that begins with its number. Most are long enough to move to a file, and some
  /// take several rows of a snapshot.
  private static Bytes value(Bytes key, int number) {
    Random random = new Random(31L * key.utf8().hashCode() + number);
    byte[] value = new byte[Integer.BYTES + random.nextInt(number % 50 == 0 ? 20_000 : 3000)];
    random.nextBytes(value);
    ByteBuffer.wrap(value).putInt(number);
    return Bytes.wrap(value);
  }

  /// Returns the number of an entry's value.
  ///
  /// @throws IllegalStateException if the contents are not those of this key and number
  static int checkedNumber(Entry entry) {
    int number = ByteBuffer.wrap(entry.value().unsafeArray()).getInt();
    if (!entry.value().equals(value(entry.key(), number))) {
      throw new IllegalStateException(entry.key() + " has a value that was never written");
    }
    return number;
  }
}
