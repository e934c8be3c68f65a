package io.binnacle.backend.postgres;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// The stores of the servers of one test.
final class Servers implements AutoCloseable {
  /// Why stores have asked their servers to stop.
  final List<String> stopReasons = new CopyOnWriteArrayList<>();

  private final Path folder;
  private final List<PostgresBackend> backends = new CopyOnWriteArrayList<>();

  Servers(Path folder) {
    this.folder = folder;
  }

  PostgresBackend create(PostgresPlugin.Config config, String name) {
    PostgresBackend backend =
        new PostgresBackend(
            config,
            Optional.of(name),
            /* hasJoined= */ false,
            folder.resolve(name),
            TextFile::read,
            (why, _) -> stopReasons.add(why));
    backends.add(backend);
    return backend;
  }

  PostgresBackend start(PostgresPlugin.Config config, String name) throws SpiException {
    PostgresBackend backend = create(config, name);
    backend.start();
    return backend;
  }

  static Commit putting(String key, String value) {
    Change put = new Change.Put(Bytes.utf8(key), Bytes.utf8(value), 0);
    return new Commit(List.of(), List.of(put), Deadline.usual());
  }

  static long put(StorageBackend backend, String key, String value) throws StorageException {
    return backend.store().commit(putting(key, value)).revision();
  }

  static Optional<String> get(StorageBackend backend, String key) throws StorageException {
    ReadResult result = backend.store().read(Bytes.utf8(key), ReadOptions.latest());
    return result.entry().map(entry -> entry.value().utf8());
  }

  static Code failureOf(ThrowingCallable call) {
    return assertThatExceptionOfType(StorageException.class).isThrownBy(call).actual().reason();
  }

  @Override
  public void close() {
    backends.forEach(PostgresBackend::close);
  }
}
