package io.binnacle.cli.testrun;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.spi.SpiException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads a `--kubernetes-version` that lists several versions.
final class VersionMatrix {
  private static final String ALL = "all";

  private VersionMatrix() {}

  /// Returns the versions in the given order, each once; none unless the flag is a list or `all`.
  ///
  /// @throws SpiException if one is not served, or if `--unsupported-features` is `fail` and one
  ///   cannot honor the gates and APIs
  static List<KubernetesRelease> of(Configuration configuration) throws SpiException {
    List<String> items =
        Stream.of(configuration.text(Setting.KUBERNETES_VERSION).split(",", -1))
            .map(String::strip)
            .filter(item -> !item.isEmpty())
            .toList();
    if (items.size() < 2 && !items.contains(ALL)) {
      return List.of();
    }
    List<KubernetesRelease> releases = KubernetesSettings.releases(configuration);
    for (KubernetesRelease release : releases) {
      checkFeatures(configuration, release);
    }
    return releases;
  }

  private static void checkFeatures(Configuration configuration, KubernetesRelease release)
      throws SpiException {
    KubernetesSelection selection = KubernetesSettings.of(configuration, Optional.of(release));
    try {
      selection.resolve(release, _ -> {});
    } catch (SpiException e) {
      throw SpiException.misconfigured("Kubernetes " + release + ": " + e.getMessage());
    }
  }
}
