package io.binnacle.backend.h2;

import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;
import io.binnacle.spi.storage.StoreContext;
import java.time.Duration;
import java.util.List;

/// Offers the storage backend `h2`.
public final class H2Plugin implements Plugin {

  /// The settings of the store.
  ///
  /// @param compactionInterval the age at which old revisions are compacted; `PT0S` for no limit
  /// @param compactionRevisions the maximum number of revisions to keep; 0 for no limit
  /// @param compactionBytes the maximum size of the old keys and values to keep; 0 for no limit
  public record Config(
      @Default("PT5M") Duration compactionInterval,
      @Default("1000000") long compactionRevisions,
      @Default("0") long compactionBytes) {

    HistoryLimits historyLimits() throws SpiException {
      return HistoryLimits.configured(compactionInterval, compactionRevisions, compactionBytes);
    }
  }

  @Override
  public List<StorageFactory<?>> storage() {
    return List.of(StorageFactory.of("h2", Config.class, H2Plugin::create));
  }

  private static StorageBackend create(Config config, StoreContext context) throws SpiException {
    return new H2Backend(context.dataDirectory(), config.historyLimits(), context::fail);
  }
}
