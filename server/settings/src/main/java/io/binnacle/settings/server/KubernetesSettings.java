package io.binnacle.settings.server;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;

/// Reads the Kubernetes version, the feature gates and the enabled APIs from the configuration.
public final class KubernetesSettings {
  private KubernetesSettings() {}

  public static KubernetesSelection of(Configuration configuration) throws ConfigurationException {
    String version = configuration.text(Setting.KUBERNETES_VERSION);
    return version.isEmpty()
        ? KubernetesSelection.DEFAULTS
        : KubernetesSelection.of(KubernetesRelease.of(version));
  }
}
