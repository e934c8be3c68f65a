package io.binnacle.kernel.plugin;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StoreContext;
import io.binnacle.spi.value.ObjectValue;
import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;

/// Builds the store on a plugin's engine. Thread-safe.
///
/// @param <S> the keys of the store's section that the wrapper reads; the engine gets the others
public interface EngineWrapper<S extends Record> {
  Class<S> settingsType();

  StorageBackend wrap(StorageEngine engine, S settings, StoreContext context) throws SpiException;

  /// Checks the wrapper's part of a store's section, and that the engine knows all other keys.
  default void check(ExtensionChoice store, Class<? extends Record> engineType)
      throws ConfigurationException {
    RecordComponent[] known =
        Stream.of(engineType, settingsType())
            .flatMap(type -> Stream.of(type.getRecordComponents()))
            .toArray(RecordComponent[]::new);
    ConfigBinder.refuseUnknownKeys(known, store.section(), store.path());
    settingsIn(store);
  }

  /// Returns the wrapper's part of a store's section.
  default S settingsIn(ExtensionChoice store) throws ConfigurationException {
    ObjectValue own = store.section();
    for (String key : forEngine(store).section().names()) {
      own = own.without(key);
    }
    return ConfigBinder.bind(settingsType(), own, store.path());
  }

  /// Returns a store with only the engine's part of its section.
  default ExtensionChoice forEngine(ExtensionChoice store) {
    ObjectValue section = store.section();
    for (RecordComponent setting : settingsType().getRecordComponents()) {
      section = section.without(ConfigBinder.keyOf(setting));
    }
    return new ExtensionChoice(store.name(), section, store.path(), store.chosenBy());
  }
}
