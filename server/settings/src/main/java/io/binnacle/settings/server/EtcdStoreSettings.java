package io.binnacle.settings.server;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.Topic;
import java.util.List;

/// kube-apiserver's `--etcd-*` flags, which configure the store `etcd`. [EtcdSettings] has the
/// flags of the etcd API that Binnacle serves.
public final class EtcdStoreSettings {
  static final String STORE = "etcd";

  public static final List<Setting<?>> ALL = Setting.of(Topic.ETCD_STORE);

  private EtcdStoreSettings() {}

  /// Rejects the flags for a server with another store, whose data would not go where they say.
  static void check(Configuration configuration, ExtensionChoice store)
      throws ConfigurationException {
    if (!store.name().equals(STORE)) {
      configuration.rejectChanged(
          ALL,
          "requires the store etcd, but this server uses "
              + store.name()
              + "; set --store etcd with --etcd-servers, or remove this setting");
    }
  }
}
