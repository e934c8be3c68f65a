package io.binnacle.cli.testrun;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embeddedserver.control.ControlPlaneFlags;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.flags.SettingFlags;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Starts the cluster that a command's flags, variables and configuration file describe.
public final class TemporaryCluster {
  private TemporaryCluster() {}

  /// Leaves the log level at `warn`, unless the user has set it.
  public static EmbeddedControlPlane start(
      ControlPlaneProvider provider,
      Configuration configuration,
      ControlPlaneFlags flags,
      Workspace workspace)
      throws SpiException, IOException {
    List<String> arguments = new ArrayList<>(flags.toList());
    // The flags have the file's settings already, without those that are not applicable.
    ObjectValue sections = configuration.allSections();
    if (!sections.isEmpty()) {
      Path file = Files.writeString(workspace.resolve("config.json"), sections.toJson());
      arguments.add(SettingFlags.CONFIG + "=" + file);
    }
    // The user needs the warnings about flags and manifests.
    TestRuns.setLogLevel(configuration, "warn");
    try {
      EmbeddedControlPlane cluster = provider.start(arguments);
      cluster.listen();
      return cluster;
    } catch (ControlPlaneException e) {
      if (e.getCause() instanceof SpiException cause) {
        throw cause;
      }
      throw e;
    }
  }

  public static KubernetesRelease release(
      Configuration configuration, CommandEnvironment environment) throws SpiException {
    return KubernetesSettings.release(configuration, environment::warn)
        .orElse(KubernetesRelease.DEFAULT);
  }
}
