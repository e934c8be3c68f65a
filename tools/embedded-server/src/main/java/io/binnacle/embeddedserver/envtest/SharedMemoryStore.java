package io.binnacle.embeddedserver.envtest;

import io.binnacle.apimachinery.storage.DelegatingBackend;
import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.mvcc.memory.MemoryBackend;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.StoreContext;
import java.time.Duration;
import java.util.Optional;

/// A store in memory that several servers use, one after another or at once. Its objects and its
/// time stay when a server stops. Thread-safe.
final class SharedMemoryStore
    implements StorageFactory<SharedMemoryStore.NoSettings>, AutoCloseable {
  private static final Duration HISTORY = Duration.ofMinutes(5);

  private final ControlledTime time = new ControlledTime(Duration.ZERO);
  private final MemoryBackend store = new MemoryBackend(time, HISTORY);

  SharedMemoryStore() {
    store.start();
  }

  record NoSettings() {}

  /// The time of the store and of all its servers, so that none finds a timestamp from the future.
  ControlledTime time() {
    return time;
  }

  @Override
  public String name() {
    return "memory";
  }

  @Override
  public Class<NoSettings> configType() {
    return NoSettings.class;
  }

  @Override
  public StorageBackend create(NoSettings settings, StoreContext context) {
    return new SharedBackend(store, store.store());
  }

  @Override
  public void close() {
    store.close();
  }

  /// The store as the plugin of one server, which can neither start nor close it.
  private record SharedBackend(StorageBackend backend, Store store) implements DelegatingBackend {
    @Override
    public void start() {}

    @Override
    public void close() {}

    /// A fork would get its parent's port, and certificate files that envtest removes.
    @Override
    public Optional<StorageBackend> fork(Ticker ticker) {
      throw new UnsupportedOperationException(
          "a control plane of envtest cannot be forked; create one with the control API, and fork"
              + " that");
    }
  }
}
