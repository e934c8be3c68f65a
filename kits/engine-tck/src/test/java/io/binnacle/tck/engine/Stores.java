package io.binnacle.tck.engine;

import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.mvcc.engine.EngineBackend;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Short calls of a store on a [FileEngine].
final class Stores {
  private Stores() {}

  static EngineBackend create(Path directory) {
    return new EngineBackend(
        new FileEngine(directory),
        new EngineBackend.Options(directory, HistoryLimits.NONE, 1 << 20, (_, _) -> {}));
  }

  static EngineBackend start(Path directory) throws StorageException {
    EngineBackend store = create(directory);
    store.start();
    return store;
  }

  static Change putting(String key, String value) {
    return new Change.Put(Bytes.utf8(key), Bytes.utf8(value), 0);
  }

  static long commit(StorageBackend store, Change... changes) throws StorageException {
    return store
        .store()
        .commit(new Commit(List.of(), List.of(changes), Deadline.after(Duration.ofMinutes(1))))
        .revision();
  }

  static Entry get(StorageBackend store, String key, ReadOptions options) throws StorageException {
    return store.store().read(Bytes.utf8(key), options).entry().orElseThrow();
  }

  /// Returns the files of one kind of row, in the order of their keys.
  static List<Path> rows(Path directory, char kind) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(Integer.toHexString(kind)))
          .sorted()
          .toList();
    }
  }
}
