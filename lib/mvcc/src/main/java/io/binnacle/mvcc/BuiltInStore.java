package io.binnacle.mvcc;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;

/// The factory of a store that is part of the jar.
public record BuiltInStore<C extends Record>(String name, Class<C> configType, Creator<C> creator)
    implements StorageFactory<C> {

  /// Creates a store that is not started yet.
  @FunctionalInterface
  public interface Creator<C> {
    StorageBackend create(C config, PluginContext context) throws SpiException;
  }

  @Override
  public StorageBackend create(C config, PluginContext context) throws SpiException {
    return creator.create(config, context);
  }
}
