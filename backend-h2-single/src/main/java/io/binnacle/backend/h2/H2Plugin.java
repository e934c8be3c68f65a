package io.binnacle.backend.h2;

import io.binnacle.mvcc.commit.HistorySettings;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;
import io.binnacle.spi.storage.StoreContext;
import java.util.List;

/// Offers the storage backend `h2`.
public final class H2Plugin implements Plugin {

  @Override
  public List<StorageFactory<?>> storage() {
    return List.of(StorageFactory.of("h2", HistorySettings.class, H2Plugin::create));
  }

  private static StorageBackend create(HistorySettings config, StoreContext context)
      throws SpiException {
    return new H2Backend(context.dataDirectory(), config.historyLimits(), context::fail);
  }
}
