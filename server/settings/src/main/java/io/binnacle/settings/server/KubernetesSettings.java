package io.binnacle.settings.server;

import io.binnacle.apimachinery.features.FlagProblems;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.apimachinery.features.KubernetesSelection.Items;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Reads the Kubernetes version, the feature gates and the enabled APIs from the configuration.
public final class KubernetesSettings {
  public static final List<Setting<?>> ALL =
      List.of(
          Setting.KUBERNETES_VERSION,
          Setting.FEATURE_GATES,
          Setting.RUNTIME_CONFIG,
          Setting.UNSUPPORTED_FEATURES);

  /// The value of `--unsupported-features` with which a server starts anyway.
  public static final String WARN = "warn";

  private KubernetesSettings() {}

  /// Returns the selection. [#release] warns of a version that it ignores.
  public static KubernetesSelection of(Configuration configuration) throws SpiException {
    return of(configuration, release(configuration, _ -> {}));
  }

  /// Returns the selection with another version than the configured one.
  public static KubernetesSelection of(
      Configuration configuration, Optional<KubernetesRelease> release) throws SpiException {
    return new KubernetesSelection(
        release,
        items(configuration, Setting.FEATURE_GATES),
        items(configuration, Setting.RUNTIME_CONFIG),
        isLenient(configuration));
  }

  /// Returns the version that is specified; empty if none is, or if it is ignored with a warning.
  public static Optional<KubernetesRelease> release(
      Configuration configuration, Consumer<String> warnings) throws SpiException {
    String source = configuration.sourceOf(Setting.KUBERNETES_VERSION);
    return KubernetesVersionFlag.parse(
        configuration.text(Setting.KUBERNETES_VERSION),
        Path.of(""),
        new FlagProblems(source, isLenient(configuration), warnings));
  }

  /// Returns the versions of a list or of `all`, in their order and each once; the default if none
  /// is specified.
  public static List<KubernetesRelease> releases(Configuration configuration) throws SpiException {
    // Never lenient: a command must not report success for a version that it has skipped.
    FlagProblems problems =
        new FlagProblems(
            configuration.sourceOf(Setting.KUBERNETES_VERSION), /* isLenient= */ false, _ -> {});
    Set<KubernetesRelease> releases = new LinkedHashSet<>();
    for (String item : configuration.text(Setting.KUBERNETES_VERSION).split(",", -1)) {
      if (item.strip().equals("all")) {
        releases.addAll(KubernetesRelease.ALL);
      } else {
        KubernetesVersionFlag.parse(item, Path.of(""), problems).ifPresent(releases::add);
      }
    }
    return releases.isEmpty() ? List.of(KubernetesRelease.DEFAULT) : List.copyOf(releases);
  }

  /// Reports what cannot be honored, before anything is written.
  public static void check(Configuration configuration, Consumer<String> warnings)
      throws SpiException {
    release(configuration, warnings);
    // Otherwise, startup need not wait here until another thread has loaded the kinds.
    if (configuration.isSet(Setting.FEATURE_GATES)
        || configuration.isSet(Setting.RUNTIME_CONFIG)
        || RealNodeSettings.source(configuration).isPresent()) {
      KubernetesApi fitting = ExpectedVersion.choose(configuration, StartupManifests.NONE).api();
      of(configuration).resolve(KubernetesRelease.of(fitting.features()), warnings);
    }
  }

  public static boolean isLenient(Configuration configuration) throws ConfigurationException {
    return configuration.get(Setting.UNSUPPORTED_FEATURES).equals(WARN);
  }

  private static Items items(Configuration configuration, Setting<List<String>> setting) {
    return new Items(configuration.sourceOf(setting), configuration.list(setting));
  }
}
