package io.binnacle.cli.envtest.assets;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.ShellWords;
import io.binnacle.files.FileErrors;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Writes the folder with which envtest starts Binnacle instead of kube-apiserver and etcd.
public final class EnvtestAssetsCommand {
  public static final Parameter FOLDER =
      Parameter.positional("DIR", "Directory to write. Set KUBEBUILDER_ASSETS to it.");

  private EnvtestAssetsCommand() {}

  public static int run(
      Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    Path folder = arguments.path(FOLDER.name()).toAbsolutePath().normalize();
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
    warnOfUnsupportedFeatures(configuration, environment);
    try {
      Optional<Path> kubectl =
          AssetsFolder.startingJava(
                  java, jar, KubernetesVariables.of(configuration, environment::warn))
              .write(folder, environment.variables().getOrDefault("PATH", ""));
      if (kubectl.isEmpty()) {
        environment.warn(
            "no kubectl in PATH, so the directory has none; only tests that call it need it");
      }
    } catch (IOException e) {
      throw new StartException(
          ErrorKind.UNAVAILABLE, folder + ": cannot be written: " + FileErrors.reason(e), e);
    }
    environment.out().println("export KUBEBUILDER_ASSETS=" + ShellWords.quoted(folder));
    return ExitStatus.CLEAN;
  }

  /// Tests rarely show the warnings of `kube-apiserver`. These are no errors, because a test can
  /// select another version.
  private static void warnOfUnsupportedFeatures(
      Configuration configuration, CommandEnvironment environment) throws SpiException {
    KubernetesSelection given = KubernetesSettings.of(configuration);
    var _ =
        new KubernetesSelection(
                given.release(), given.featureGates(), given.runtimeConfig(), /* isLenient= */ true)
            .resolve(given.release().orElse(KubernetesRelease.DEFAULT), environment::warn);
  }
}
