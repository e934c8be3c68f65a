package io.binnacle.cli.commandline;

import io.binnacle.cli.command.CommandEnvironment;
import io.binnacle.cli.process.ExitStatus;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.spi.SpiVersion;

/// Prints the version.
final class VersionCommand {
  /// The Kubernetes version of the API.
  static final String KUBERNETES = "1.36";

  private VersionCommand() {}

  static int run(CommandEnvironment environment) {
    environment
        .out()
        .println(
            "binnacle "
                + ThisRelease.version()
                + " (Kubernetes "
                + KUBERNETES
                + ", SPI "
                + SpiVersion.CURRENT
                + ", Java "
                + Runtime.version()
                + ")");
    return ExitStatus.CLEAN;
  }
}
