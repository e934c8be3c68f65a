package io.binnacle.cli.settings;

import io.binnacle.cli.configuration.Configuration;
import io.binnacle.cli.configuration.Setting;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Maps kube-apiserver's `--etcd-*` flags to the section of the store `etcd`. [EtcdSettings] has
/// the flags of the etcd API that Binnacle serves.
public final class EtcdStoreSettings {
  static final String STORE = "etcd";

  public static final List<Setting> ALL =
      List.of(
          Setting.ETCD_SERVERS,
          Setting.ETCD_CAFILE,
          Setting.ETCD_CERTFILE,
          Setting.ETCD_KEYFILE,
          Setting.ETCD_PREFIX);

  private EtcdStoreSettings() {}

  /// Returns the store's choice with the flags, which override the keys of its section.
  static ExtensionChoice configure(Configuration configuration, ExtensionChoice store) {
    ObjectValue.Builder section = ObjectValue.builder().putAll(store.section());
    for (Setting setting : ALL) {
      if (configuration.isChanged(setting)) {
        section.put(setting.flag().substring("--etcd-".length()), value(configuration, setting));
      }
    }
    return new ExtensionChoice(store.name(), section.build(), store.path(), store.chosenBy());
  }

  private static Value value(Configuration configuration, Setting setting) {
    return setting.kind() == Setting.Kind.LIST
        ? ListValue.of(configuration.list(setting).stream().map(Value::of).toArray(Value[]::new))
        : Value.of(configuration.text(setting));
  }

  /// Rejects the flags for a server with another store, whose data would not go where they say.
  static void check(Configuration configuration, ExtensionChoice store)
      throws ConfigurationException {
    if (store.name().equals(STORE)) {
      return;
    }
    for (Setting setting : ALL) {
      if (configuration.isChanged(setting)) {
        throw new ConfigurationException(
            configuration.sourceOf(setting),
            "requires the store etcd, but this server uses "
                + store.name()
                + "; set --store etcd with --etcd-servers, or remove this setting");
      }
    }
  }
}
