package io.binnacle.spi.storage;

import io.binnacle.spi.ExtensionDefinition;
import io.binnacle.spi.SpiException;

/// Creates a store, which `--store` selects by its name. Thread-safe.
public interface StorageFactory<C extends Record> extends ExtensionDefinition<C> {

  /// Creates a store, without I/O and without threads: those belong to its `start`. The store may
  /// never be started or closed, for example by `config check`.
  ///
  /// @throws SpiException when the configuration cannot work; the message names the key
  StorageBackend create(C config, StoreContext context) throws SpiException;

  /// A function with the contract of [StorageFactory#create].
  @FunctionalInterface
  interface Creator<C, T> {
    T create(C config, StoreContext context) throws SpiException;
  }

  /// Returns a factory that calls a function.
  static <C extends Record> StorageFactory<C> of(
      String name, Class<C> configType, Creator<C, StorageBackend> creator) {
    record Factory<C extends Record>(
        String name, Class<C> configType, Creator<C, StorageBackend> creator)
        implements StorageFactory<C> {
      @Override
      public StorageBackend create(C config, StoreContext context) throws SpiException {
        return creator.create(config, context);
      }
    }
    return new Factory<>(name, configType, creator);
  }
}
