package io.binnacle.tck.engine;

import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.mvcc.engine.EngineBackend;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.tck.storage.StorageFixture;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Builds stores on engines with the server's code.
final class EngineFixture implements StorageFixture {
  /// Small, so that values are read from the engine.
  private static final long CACHE_BYTES = 64 << 10;

  private final Path root;
  private final Function<Path, StorageEngine> engines;
  private final List<StorageBackend> stores = new ArrayList<>();

  EngineFixture(Path root, Function<Path, StorageEngine> engines) {
    this.root = root;
    this.engines = engines;
  }

  @Override
  public StorageBackend open() throws SpiException {
    return reopen();
  }

  /// A store writes nothing when it closes. [RowsContract] tests the files of an open engine.
  @Override
  public void crash() {
    close();
  }

  @Override
  public StorageBackend reopen() throws SpiException {
    StorageBackend store = create("store");
    store.start();
    return store;
  }

  @Override
  public StorageBackend blank() {
    return create("blank");
  }

  @Override
  public void close() {
    stores.forEach(StorageBackend::close);
  }

  private StorageBackend create(String name) {
    Path directory = root.resolve(name);
    // A store that has failed also fails the calls of the test.
    EngineBackend.Options options =
        new EngineBackend.Options(directory, HistoryLimits.NONE, CACHE_BYTES, (_, _) -> {});
    StorageBackend store = new EngineBackend(engines.apply(directory), options);
    stores.add(store);
    return store;
  }
}
