package io.binnacle.mvcc.memory;

import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;
import io.binnacle.spi.storage.StoreContext;
import java.time.Duration;
import java.util.List;

/// Provides the storage backend `memory`, which loses all data when the server stops.
public final class MemoryPlugin implements Plugin {

  /// The settings of the store.
  ///
  /// @param compactionInterval the age at which history is compacted; `PT0S` for no limit
  /// @param compactionBytes the maximum memory of the history; 0 for no limit
  public record Config(
      @Default("PT5M") Duration compactionInterval, @Default("0") long compactionBytes) {

    HistoryLimits historyLimits() throws SpiException {
      return HistoryLimits.configured(compactionInterval, 0, compactionBytes);
    }
  }

  @Override
  public List<StorageFactory<?>> storage() {
    return List.of(StorageFactory.of("memory", Config.class, MemoryPlugin::create));
  }

  private static StorageBackend create(Config config, StoreContext context) throws SpiException {
    return new MemoryBackend(context.ticker(), config.historyLimits());
  }
}
