package io.binnacle.tck.engine;

import static io.binnacle.tck.engine.Stores.commit;
import static io.binnacle.tck.engine.Stores.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.mvcc.engine.EngineBackend;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.BufferedInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A store whose live data is four times the heap, in a JVM of its own.
@Tag(Tier.FULL)
class LargerThanHeapTest {
  private static final int HEAP_MEBIBYTES = 24;
  private static final int VALUE_BYTES = 128 << 10;
  private static final int KEYS = 4 * (HEAP_MEBIBYTES << 20) / VALUE_BYTES;

  @Test
  void readsCompactionHashSnapshotAndRestoreStream(@TempDir Path directory) throws Exception {
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + HEAP_MEBIBYTES + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LargerThanHeapTest.class.getName(),
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(process.waitFor(Duration.ofMinutes(5))).isTrue();
      assertThat(process.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  static void main(String[] arguments) throws Exception {
    Path directory = Path.of(arguments[0]);
    Path original = directory.resolve("original");
    Path backup = directory.resolve("backup");
    long first;
    long second;
    try (EngineBackend store = Stores.start(original)) {
      first = writeAll(store, 1);
      second = writeAll(store, 2);
    }
    Bytes digest;
    try (EngineBackend store = Stores.start(original)) {
      assertAll(store, first, 1);
      assertAll(store, second, 2);
      long third = writeAll(store, 3);
      store.maintenance().compact(third);
      store.maintenance().purging().orElseThrow().purgeHistory();
      assertThat(rows(original, 'v')).hasSize(KEYS);
      digest = store.maintenance().hash(third).digest();
      try (OutputStream out = Files.newOutputStream(backup)) {
        BackupWriter.write(out, store.maintenance()::snapshot);
      }
    }
    try (EngineBackend store = Stores.create(directory.resolve("restored"));
        InputStream in = new BufferedInputStream(Files.newInputStream(backup))) {
      store.maintenance().restore(BackupReader.open(in), 0);
      store.start();
      long revision = store.store().revision(Consistency.LOCAL);
      assertThat(store.maintenance().hash(revision).digest()).isEqualTo(digest);
      assertAll(store, revision, 3);
    }
  }

  private static long writeAll(StorageBackend store, int round) throws StorageException {
    long revision = 0;
    for (int i = 0; i < KEYS; i++) {
      revision =
          commit(store, new Change.Put(Bytes.utf8("/%04d".formatted(i)), value(round, i), 0));
    }
    return revision;
  }

  private static void assertAll(StorageBackend store, long revision, int round)
      throws StorageException {
    List<Entry> entries =
        store
            .store()
            .list(
                KeyRange.all(), new ListOptions(ReadOptions.at(revision), 0, /* keysOnly= */ false))
            .entries();
    assertThat(entries.size()).isEqualTo(KEYS);
    for (int i = 0; i < KEYS; i++) {
      assertThat(entries.get(i).value().equals(value(round, i))).as("value %d", i).isTrue();
    }
  }

  private static Bytes value(int round, int key) {
    return Bytes.wrap(ByteBuffer.allocate(VALUE_BYTES).putInt(round).putInt(key).array());
  }
}
