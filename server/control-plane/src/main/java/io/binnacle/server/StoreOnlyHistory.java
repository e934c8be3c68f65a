package io.binnacle.server;

import io.binnacle.kernel.plugin.ConfigBinder;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.stream.Stream;

/// Has the store of a store-only server keep history of any age: etcd's clients compact by
/// themselves, and resume an idle watch from a revision of any age.
final class StoreOnlyHistory {
  private static final String MAX_AGE = "compaction-interval";
  private static final String MAX_REVISIONS = "compaction-revisions";

  private StoreOnlyHistory() {}

  /// Returns the store of the options, which for a store-only server keeps history of any age.
  static ExtensionChoice storeOf(ServerOptions options, PluginRegistry plugins)
      throws SpiException {
    ExtensionChoice store = options.storage();
    return options.isStoreOnly() ? ofAnyAge(store, plugins.storeSettingsType(store)) : store;
  }

  /// Returns the store without its limit on the age of history, unless the configuration sets that
  /// limit, or the store has no limit on the number of revisions that would remain.
  ///
  /// @param configType the record of the store's configuration
  static ExtensionChoice ofAnyAge(ExtensionChoice store, Class<? extends Record> configType) {
    List<String> keys =
        Stream.of(configType.getRecordComponents()).map(ConfigBinder::keyOf).toList();
    if (!keys.containsAll(List.of(MAX_AGE, MAX_REVISIONS)) || store.section().has(MAX_AGE)) {
      return store;
    }
    return new ExtensionChoice(
        store.name(),
        store.section().with(MAX_AGE, Value.of("PT0S")),
        store.path(),
        store.chosenBy());
  }
}
