package io.binnacle.cli.command.credentials;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Prints the admin kubeconfig that the server wrote.
public final class KubeconfigCommand {
  private KubeconfigCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Path file =
        TargetServer.requireDataDirectory(call.configuration(), call.environment())
            .resolve(TargetServer.ADMIN_KUBECONFIG);
    try {
      call.out().print(Files.readString(file));
      call.out().flush();
      return ExitStatus.CLEAN;
    } catch (NoSuchFileException e) {
      throw CommandErrors.usage(
          call.configuration().sourceOf(Setting.DATA_DIR)
              + ": there is no "
              + file
              + "; a server creates it at first startup"
              + hintAtNamedClusters(call),
          e);
    } catch (IOException e) {
      throw CommandErrors.fileFailure(file + ": cannot be read", e);
    }
  }

  private static String hintAtNamedClusters(CommandCall call) {
    return call.configuration().isSet(Setting.DATA_DIR)
        ? ""
        : "; for a cluster of \"binnacle cluster create\", run \"binnacle cluster kubeconfig\"";
  }
}
