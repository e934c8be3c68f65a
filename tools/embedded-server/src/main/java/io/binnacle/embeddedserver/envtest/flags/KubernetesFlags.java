package io.binnacle.embeddedserver.envtest.flags;

import io.binnacle.apimachinery.features.FlagProblems;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.ConfigurationFile;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.settings.server.KubernetesVersionFlag;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Translates kube-apiserver's flags for the version, the feature gates and the APIs. They are
/// checked here and not only in the server, whose log envtest discards.
final class KubernetesFlags {
  private static final String EMULATED_VERSION = "emulated-version";

  record Unsupported(String flag, String value, String reason) {}

  private KubernetesFlags() {}

  /// Returns the flags of `binnacle dev`.
  ///
  /// @param configFile the value of `--config`
  /// @param unsupported other flags that ask for what Binnacle cannot do
  static List<String> translate(
      ParsedFlags flags,
      Map<String, String> variables,
      Optional<Path> configFile,
      Path workingDirectory,
      List<Unsupported> unsupported,
      Consumer<String> warnings)
      throws SpiException {
    Map<Setting<?>, String> given = new HashMap<>();
    Map<String, String> ownVariables = new HashMap<>();
    for (Setting<?> setting : KubernetesSettings.ALL) {
      List<String> values = new ArrayList<>();
      setting.flags().forEach(flag -> values.addAll(flags.valuesOf(flag.substring(2))));
      values.removeIf(String::isEmpty);
      if (!values.isEmpty()) {
        given.put(setting, String.join(",", values));
      }
      String variable = variables.getOrDefault(setting.variable(), "");
      if (!variable.isEmpty()) {
        ownVariables.put(setting.variable(), variable);
      }
    }
    Optional<ConfigurationFile> file =
        configFile.isEmpty()
            ? Optional.empty()
            : Optional.of(ConfigurationFile.read(configFile.get()));
    Configuration specified = Configuration.of(given, ownVariables, file);
    for (Unsupported each : unsupported) {
      new FlagProblems(each.flag(), KubernetesSettings.isLenient(specified), warnings)
          .reject(each.value(), each.reason());
    }
    if (KubernetesSettings.ALL.stream().noneMatch(specified::isSet)) {
      return List.of();
    }
    Optional<KubernetesRelease> release = release(flags, specified, workingDirectory, warnings);
    given.put(Setting.KUBERNETES_VERSION, release.map(Object::toString).orElse(""));
    Configuration configuration = Configuration.of(given, ownVariables, file);
    KubernetesSettings.of(configuration)
        .resolve(release.orElse(KubernetesRelease.DEFAULT), warnings);
    return KubernetesSettings.ALL.stream()
        .map(setting -> setting.flag() + "=" + configuration.text(setting))
        .toList();
  }

  private static Optional<KubernetesRelease> release(
      ParsedFlags flags, Configuration configuration, Path directory, Consumer<String> warnings)
      throws SpiException {
    String source =
        flags.valuesOf(EMULATED_VERSION).isEmpty()
            ? configuration.sourceOf(Setting.KUBERNETES_VERSION)
            : "--" + EMULATED_VERSION;
    return KubernetesVersionFlag.parse(
        configuration.text(Setting.KUBERNETES_VERSION),
        directory,
        new FlagProblems(source, KubernetesSettings.isLenient(configuration), warnings));
  }
}
