package io.binnacle.cli.command.server;

import io.binnacle.cli.command.Command;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.DevHistory;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.PeerSettings;
import java.nio.file.Path;
import java.util.Optional;

/// Runs a single server without a cluster.
public final class DevCommand implements Command {
  private final ServerRun server;

  public DevCommand(ServerStarter starter) {
    this.server = new ServerRun(starter);
  }

  @Override
  public int run(CommandCall call) throws SpiException, InterruptedException {
    EnabledExtensions extensions = enabledExtensions(call.configuration());
    warnOfJoin(call);
    warnOfKubeconfig(call);
    return server.run(call, extensions, new NoPeers());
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

  /// A single server, which has no peers.
  private record NoPeers() implements ServerRun.PeerSettingsProvider {
    @Override
    public void check(ExtensionChoice storage, PluginRegistry plugins) {}

    @Override
    public boolean listensForPeers() {
      return false;
    }

    @Override
    public Optional<PeerSettings> peerSettings(Path dataDirectory) {
      return Optional.empty();
    }
  }
}
