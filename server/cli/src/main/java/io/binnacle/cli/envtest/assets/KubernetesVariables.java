package io.binnacle.cli.envtest.assets;

import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.spi.SpiException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Passes the Kubernetes version, gates and APIs of a command on to envtest's `kube-apiserver`.
public final class KubernetesVariables {
  private KubernetesVariables() {}

  /// Returns the environment variables for the settings that are set. The version is a number,
  /// because a test runs in another directory.
  public static Map<String, String> of(Configuration configuration, Consumer<String> warnings)
      throws SpiException {
    Map<String, String> variables = new TreeMap<>();
    for (Setting<?> setting : KubernetesSettings.ALL) {
      if (configuration.isSet(setting)) {
        variables.put(setting.variable(), configuration.text(setting));
      }
    }
    String version =
        KubernetesSettings.release(configuration, warnings).map(Object::toString).orElse("");
    variables.replace(Setting.KUBERNETES_VERSION.variable(), version);
    return variables;
  }
}
