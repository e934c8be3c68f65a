package io.binnacle.settings.server;

import io.binnacle.kernel.plugin.EngineWrapper;
import io.binnacle.memory.HeapPlan;
import io.binnacle.mvcc.commit.HistorySettings;
import io.binnacle.mvcc.engine.EngineBackend;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StoreContext;

/// Builds the stores on the engines of plugins.
final class EngineStores implements EngineWrapper<HistorySettings> {
  @Override
  public Class<HistorySettings> settingsType() {
    return HistorySettings.class;
  }

  @Override
  public StorageBackend wrap(StorageEngine engine, HistorySettings settings, StoreContext context)
      throws SpiException {
    return new EngineBackend(
        engine,
        new EngineBackend.Options(
            context.dataDirectory(),
            settings.historyLimits(),
            HeapPlan.STORE_VALUES.bytes() / 2,
            context::fail));
  }
}
