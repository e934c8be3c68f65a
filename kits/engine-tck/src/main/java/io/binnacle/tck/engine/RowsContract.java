package io.binnacle.tck.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StorageEngine.Row;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests each sentence of [StorageEngine] on the engine itself.
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class RowsContract {
  private static final Bytes FIRST = key(0);
  private static final Bytes END = key(0xff, 0xff);

  @TempDir Path root = Path.of("unset");
  private final List<StorageEngine> open = new ArrayList<>();

  abstract StorageEngine newEngine(Path directory);

  @AfterEach
  void closeEngines() throws Exception {
    while (!open.isEmpty()) {
      open.removeLast().close();
    }
  }

  @Test
  void keysAreOrderedAsUnsignedBytes() throws Exception {
    StorageEngine engine = open("store");
    List<Row> rows =
        Stream.of(
                key(0),
                key(0, 0),
                key(0, 1),
                key('A'),
                key('a'),
                key(0x7f),
                key(0x80),
                key(0xc3, 0x28),
                key(0xff))
            .map(key -> new Row(key, key))
            .toList();

    engine.write(rows.reversed(), List.of());

    assertThat(all(engine)).isEqualTo(rows);
  }

  @Test
  void aReadIncludesItsStartAndExcludesItsEnd() throws Exception {
    StorageEngine engine = open("store");
    assertThat(all(engine)).as("the rows of a new engine").isEmpty();
    engine.write(List.of(row(1, "a"), row(2, "b"), row(3, "c"), row(4, "d")), List.of());

    assertThat(engine.read(key(2), key(4), 10)).containsExactly(row(2, "b"), row(3, "c"));
    assertThat(engine.read(key(2), key(2, 0), 10)).containsExactly(row(2, "b"));
    assertThat(engine.read(key(2, 0), key(3), 10)).isEmpty();
    assertThat(engine.read(key(5), END, 10)).isEmpty();
    assertThat(engine.read(FIRST, END, 2))
        .as("a read with a limit")
        .containsExactly(row(1, "a"), row(2, "b"));
  }

  @Test
  void aBatchInsertsReplacesAndDeletes() throws Exception {
    StorageEngine engine = open("store");
    engine.write(List.of(row(1, "a"), row(2, "b")), List.of());

    engine.write(List.of(row(1, "new"), row(3, "c")), List.of(key(2), key(9)));
    assertThat(all(engine)).containsExactly(row(1, "new"), row(3, "c"));

    engine.write(List.of(), List.of(key(1)));
    assertThat(all(engine)).containsExactly(row(3, "c"));
  }

  /// Copies the files as `kill -9` would leave them.
  @Test
  void aBatchIsInTheFilesWhenWriteReturns() throws Exception {
    StorageEngine engine = open("store");
    engine.write(List.of(row(1, "a"), row(2, "b")), List.of());
    engine.write(List.of(row(3, "c")), List.of(key(1)));

    for (Path file : files()) {
      Path copy = root.resolve("copy").resolve(root.resolve("store").relativize(file));
      Files.createDirectories(copy.getParent());
      Files.copy(file, copy);
    }
    closeEngines();

    assertThat(all(open("copy")))
        .as("the rows in a copy of the directory")
        .containsExactly(row(2, "b"), row(3, "c"));
  }

  @Test
  void aClosedEngineOpensAgainAndCanBeMoved() throws Exception {
    StorageEngine engine = open("store");
    assertThat(all(engine)).isEmpty();
    engine.write(List.of(row(1, "a")), List.of());
    engine.close();
    engine.open();
    engine.write(List.of(row(2, "b")), List.of());
    assertThat(all(engine)).containsExactly(row(1, "a"), row(2, "b"));
    closeEngines();

    assertThat(all(open("other"))).as("the rows of another directory").isEmpty();
    closeEngines();
    Files.move(root.resolve("store"), root.resolve("moved"));
    assertThat(all(open("moved")))
        .as("the rows of a moved directory")
        .containsExactly(row(1, "a"), row(2, "b"));
  }

  @Test
  void readsSeeReturnedWritesWhileOthersRun() throws Exception {
    StorageEngine engine = open("store");
    int rows = 100;
    AtomicInteger written = new AtomicInteger();
    Callable<Boolean> reader =
        () -> {
          for (int seen = 0; seen < rows; ) {
            seen = written.get();
            assertThat(all(engine))
                .as("the rows after %d writes", seen)
                .hasSizeGreaterThanOrEqualTo(seen);
            Thread.sleep(1); // Lets the other readers run.
          }
          return true;
        };
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Boolean>> readers =
          Stream.generate(() -> threads.submit(reader)).limit(4).toList();
      try {
        for (int i = 1; i <= rows; i++) {
          engine.write(List.of(row(i, "v")), List.of());
          written.set(i);
          if (i == rows / 2) {
            engine.defragment();
          }
        }
      } finally {
        written.set(rows);
      }
      for (Future<Boolean> done : readers) {
        assertThat(done.get()).isTrue();
      }
    }
  }

  /// An interrupt closes a `FileChannel` for all threads.
  @Test
  void anInterruptedReadLeavesTheEngineWorking() throws Exception {
    open("store").write(List.of(row(1, "a")), List.of());
    closeEngines();
    StorageEngine engine = open("store");

    Thread.currentThread().interrupt();
    Throwable failure = catchThrowable(() -> all(engine));
    Thread.interrupted();
    assertThat(failure instanceof Error)
        .as("the read may fail, but only with an exception")
        .isFalse();

    engine.write(List.of(row(2, "b")), List.of());
    assertThat(all(engine)).containsExactly(row(1, "a"), row(2, "b"));
  }

  @Test
  void aDefragmentationKeepsTheRowsAndErasesWhatItPromises() throws Exception {
    StorageEngine engine = open("store");
    // Random, so that compression does not hide it.
    String secret = UUID.randomUUID().toString();
    engine.write(List.of(row(1, secret), row(2, "b")), List.of());
    engine.write(List.of(), List.of(key(1)));

    engine.defragment();

    assertThat(all(engine)).containsExactly(row(2, "b"));
    if (engine.erasesDeletedRows()) {
      for (Path file : files()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(secret))
            .as("%s contains a deleted row, although erasesDeletedRows() is true", file)
            .isFalse();
      }
    }
  }

  private StorageEngine open(String name) throws Exception {
    StorageEngine engine = newEngine(Files.createDirectories(root.resolve(name)));
    open.add(engine);
    engine.open();
    return engine;
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(root.resolve("store"))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static List<Row> all(StorageEngine engine) throws Exception {
    return engine.read(FIRST, END, 1000);
  }

  private static Row row(int key, String value) {
    return new Row(key(key), Bytes.utf8(value));
  }

  private static Bytes key(int... bytes) {
    byte[] key = new byte[bytes.length];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) bytes[i];
    }
    return Bytes.wrap(key);
  }
}
