package io.binnacle.spi.storage;

import io.binnacle.spi.ExtensionDefinition;
import io.binnacle.spi.SpiException;

/// Creates the engine of a store, which `--store` selects by this factory's name. Thread-safe.
///
/// ```java
/// StorageEngineFactory.of(
///     "ledger", Config.class, (config, context) -> new Ledger(context.dataDirectory()))
/// ```
///
/// The server reads the keys `compaction-interval`, `compaction-revisions` and `compaction-bytes`
/// of the store's section itself, so the configuration must not have them.
public interface StorageEngineFactory<C extends Record> extends ExtensionDefinition<C> {
  /// Creates an engine, without I/O and without threads: those belong to [StorageEngine#open]. The
  /// engine may never be opened, for example by `config check`.
  ///
  /// @throws SpiException when the configuration cannot work; the message names the key
  StorageEngine create(C config, StoreContext context) throws SpiException;

  /// Returns a factory that calls a function.
  static <C extends Record> StorageEngineFactory<C> of(
      String name, Class<C> configType, StorageFactory.Creator<C, StorageEngine> creator) {
    record Factory<C extends Record>(
        String name, Class<C> configType, StorageFactory.Creator<C, StorageEngine> creator)
        implements StorageEngineFactory<C> {
      @Override
      public StorageEngine create(C config, StoreContext context) throws SpiException {
        return creator.create(config, context);
      }
    }
    return new Factory<>(name, configType, creator);
  }
}
