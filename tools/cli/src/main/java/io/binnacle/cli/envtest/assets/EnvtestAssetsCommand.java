package io.binnacle.cli.envtest.assets;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.process.ExitStatus;
import io.binnacle.process.ShellWords;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Writes the folder with which envtest starts Binnacle instead of kube-apiserver and etcd.
public final class EnvtestAssetsCommand {
  public static final Parameter FOLDER =
      Parameter.positional("DIR", "Directory to write. Set KUBEBUILDER_ASSETS to it.");

  private EnvtestAssetsCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Path folder = call.arguments().path(FOLDER.name()).toAbsolutePath().normalize();
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
    warnOfUnsupportedFeatures(call);
    try {
      Optional<Path> kubectl =
          AssetsFolder.startingJava(
                  java, jar, KubernetesVariables.of(call.configuration(), call::warn))
              .write(folder, call.environment().variables().getOrDefault("PATH", ""));
      if (kubectl.isEmpty()) {
        call.warn("no kubectl in PATH, so the directory has none; only tests that call it need it");
      }
    } catch (IOException e) {
      throw CommandErrors.fileFailure(folder + ": cannot be written", e);
    }
    call.print("export KUBEBUILDER_ASSETS=" + ShellWords.quoted(folder));
    return ExitStatus.CLEAN;
  }

  /// Tests rarely show the warnings of `kube-apiserver`. These are no errors, because a test can
  /// select another version.
  private static void warnOfUnsupportedFeatures(CommandCall call) throws SpiException {
    KubernetesSelection given = KubernetesSettings.of(call.configuration());
    new KubernetesSelection(
            given.release(), given.featureGates(), given.runtimeConfig(), /* isLenient= */ true)
        .resolve(given.release().orElse(KubernetesRelease.DEFAULT), call::warn);
  }
}
