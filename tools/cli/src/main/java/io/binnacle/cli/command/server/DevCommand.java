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

/// Runs a single server without a cluster.
public final class DevCommand {
  private DevCommand() {}

  public static int run(CommandCall call, ServerStarter starter)
      throws SpiException, InterruptedException {
    EnabledExtensions extensions = enabledExtensions(call.configuration());
    warnOfJoin(call);
    warnOfKubeconfig(call);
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

  private static void warnOfJoin(CommandCall call) {
    if (call.configuration().isSet(Setting.JOIN)) {
      call.warn(
          call.configuration().sourceOf(Setting.JOIN)
              + ": is ignored: \"dev\" runs a single server; use \"binnacle server\" to join a"
              + " cluster");
    }
  }

  /// Warns users who expect the kubeconfig to be written to the file that `--kubeconfig` names, as
  /// other tools do.
  private static void warnOfKubeconfig(CommandCall call) {
    Path ownKubeconfig = TargetServer.adminKubeconfig(call.configuration());
    call.configuration()
        .path(Setting.KUBECONFIG)
        .filter(
            kubeconfig ->
                call.configuration().isFlag(Setting.KUBECONFIG)
                    && !kubeconfig.toAbsolutePath().equals(ownKubeconfig.toAbsolutePath()))
        .ifPresent(
            kubeconfig ->
                call.warn(
                    "--kubeconfig: selects the server that commands connect to, so "
                        + kubeconfig
                        + " is not written; the kubeconfig of this server is "
                        + ownKubeconfig));
  }
}
