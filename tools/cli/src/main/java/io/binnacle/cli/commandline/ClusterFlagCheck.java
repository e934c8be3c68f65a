package io.binnacle.cli.commandline;

import io.binnacle.cli.command.NamedClusters;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import java.util.List;

/// Rejects a flag that seems to select a cluster where it does not. Every command accepts all
/// settings, and would otherwise act on the default data directory.
final class ClusterFlagCheck {
  private ClusterFlagCheck() {}

  static void check(
      Invocation invocation, Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    CommandSettings used = invocation.listedSettings();
    boolean configuresServer = used.lists(Setting.BIND_ADDRESS);
    if (used.lists(Setting.CONTEXT)) {
      for (Setting<?> setting : List.of(Setting.KUBECONFIG, Setting.CONTEXT)) {
        if (!configuresServer && configuration.isFlag(setting) && !configuration.isSet(setting)) {
          // An unset shell variable must not select the current context.
          throw configuration.error(setting, "must not be empty");
        }
      }
      return;
    }
    if (configuration.isFlag(Setting.CONTEXT)) {
      throw new ConfigurationException(
          Setting.CONTEXT.flag(),
          "has no effect here; select the cluster with "
              + (used.lists(Setting.DATA_DIR) ? Setting.DATA_DIR : Setting.NAME).flag());
    }
    if (used.lists(Setting.DATA_DIR) && !configuresServer) {
      if (configuration.isFlag(Setting.KUBECONFIG) && !configuration.isSet(Setting.DATA_DIR)) {
        throw configuration.error(
            Setting.KUBECONFIG, "has no effect here; select the cluster with --data-dir");
      }
      NamedClusters.rejectNameFlag(configuration, environment);
    }
  }
}
