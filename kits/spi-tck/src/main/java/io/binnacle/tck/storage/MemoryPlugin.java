package io.binnacle.tck.storage;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;
import io.binnacle.spi.storage.StoreContext;
import java.time.Duration;
import java.util.List;

/// Provides the [ReferenceStore] as the storage backend `memory`, for tests.
public final class MemoryPlugin implements Plugin {

  /// The settings of the store.
  ///
  /// @param compactionInterval the age at which history is compacted; `PT0S` keeps all of it
  public record Config(@Default("PT5M") Duration compactionInterval) {}

  @Override
  public List<StorageFactory<?>> storage() {
    return List.of(new Factory());
  }

  private static final class Factory implements StorageFactory<Config> {
    @Override
    public String name() {
      return "memory";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public StorageBackend create(Config config, StoreContext context) throws SpiException {
      if (config.compactionInterval().isNegative()) {
        throw SpiException.misconfigured("compaction-interval must not be negative");
      }
      Ticker ticker = context.ticker();
      ReferenceStore store = new ReferenceStore(ticker::nanoTime, config.compactionInterval());
      // The registration is never ended, since the clock is not used after the server has stopped.
      ticker.register(store.leaseExpiry());
      return store;
    }
  }
}
