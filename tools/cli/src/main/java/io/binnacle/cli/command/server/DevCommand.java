package io.binnacle.cli.command.server;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.DevHistory;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.List;

/// Runs a single server without a cluster.
public final class DevCommand {
  private DevCommand() {}

  public static int run(CommandCall call, ServerStarter starter)
      throws SpiException, InterruptedException {
    rejectOtherCluster(call.configuration());
    if (call.configuration().isTrue(Setting.WATCH_PLUGINS)) {
      return RestartLoop.run(call, starter);
    }
    EnabledExtensions extensions = enabledExtensions(call.configuration());
    return new ServerRun(starter, call, extensions, ServerRun.Mode.SINGLE).run();
  }

  /// Returns the extensions of a server without a cluster. If no store is configured, the store is
  /// the one whose data the directory contains.
  static EnabledExtensions enabledExtensions(Configuration configuration) throws SpiException {
    EnabledExtensions extensions =
        EnabledExtensions.of(
            configuration,
            DataDirectory.storeIn(configuration.dataDirectory(), Setting.STORE.defaultValue()));
    return extensions.withStorage(DevHistory.applyTo(extensions.storage(), configuration));
  }

  /// Every command accepts all settings. With these, the user expects another cluster than the one
  /// that `dev` would serve.
  private static void rejectOtherCluster(Configuration configuration) throws SpiException {
    configuration.rejectChanged(
        List.of(Setting.JOIN, Setting.SERVERS),
        "\"dev\" runs a single server; use \"binnacle server\" to join a cluster");
    if (configuration.isFlag(Setting.NAME)) {
      throw configuration.error(
          Setting.NAME,
          "does not select a separate cluster; use --data-dir, or \"binnacle cluster create --name"
              + " NAME\"");
    }
    Path own = TargetServer.adminKubeconfig(configuration);
    Path given = configuration.path(Setting.KUBECONFIG).orElse(own);
    if (configuration.isFlag(Setting.KUBECONFIG)
        && !given.toAbsolutePath().normalize().equals(own.toAbsolutePath().normalize())) {
      throw configuration.error(
          Setting.KUBECONFIG,
          "\"dev\" writes its kubeconfig only to %s; use that file, or \"binnacle cluster create --kubeconfig FILE\""
              .formatted(own));
    }
  }
}
