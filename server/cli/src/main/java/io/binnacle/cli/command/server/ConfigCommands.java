package io.binnacle.cli.command.server;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cli.datadirectory.DataDirectoryCheck;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.options.ServerOptions;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.StartCheck;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.SettingValue;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.settings.server.ExpectedVersion;
import io.binnacle.settings.server.PluginFolder;
import io.binnacle.settings.server.ServerSettings;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Prints and checks the configuration.
public final class ConfigCommands {
  private ConfigCommands() {}

  /// Prints YAML that is a valid configuration file; comments name the source of each value.
  public static int print(Configuration configuration, CommandEnvironment environment) {
    for (Setting<?> setting : Setting.values()) {
      SettingValue value = configuration.value(setting);
      environment
          .out()
          .printf("%-50s # %s%n", setting.key() + ": " + toYaml(setting, value), value.origin());
    }
    for (ExtensionPoint<?> point : ExtensionPoint.ALL) {
      ObjectValue sections = configuration.sections(point);
      if (!sections.isEmpty()) {
        environment.out().printf("%-50s # %s%n", point.key() + ":", configuration.fileName());
        for (String name : sections.names()) {
          Value section = HiddenPasswords.in(sections.object(name).orElse(ObjectValue.empty()));
          environment.out().println("  " + quoted(name) + ": " + JsonWriter.text(section));
        }
      }
    }
    return ExitStatus.CLEAN;
  }

  private static String toYaml(Setting<?> setting, SettingValue value) {
    if (setting.isSecret() && !value.text().isEmpty()) {
      return HiddenPasswords.HIDDEN;
    }
    String text =
        setting.label().startsWith("URL") ? HiddenPasswords.inUrls(value.text()) : value.text();
    return switch (setting.kind()) {
      case PORT, BOOLEAN, COUNT, NUMBER, SECONDS, RATE -> text;
      case LIST, HOSTS, REPEATED ->
          "["
              + String.join(", ", setting.split(text).stream().map(ConfigCommands::quoted).toList())
              + "]";
      case TEXT, HOST, PATH, CIDR, LEVEL, LOG_FORMAT, DURATION, DURATION_FROM_ZERO, BYTES ->
          quoted(text);
    };
  }

  /// JSON strings are valid YAML and cannot be mistaken for another type.
  private static String quoted(String text) {
    return JsonWriter.text(Value.of(text));
  }

  public static int check(Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    try (PluginRegistry plugins = PluginFolder.load(configuration, environment)) {
      EnabledExtensions.checkSections(configuration, plugins);
      boolean isMember = ServerSettings.isMember(configuration);
      EnabledExtensions extensions =
          isMember
              ? EnabledExtensions.of(configuration)
              : DevCommand.enabledExtensions(configuration);
      if (isMember) {
        ServerCommand.check(configuration);
      }
      extensions.check(plugins);
      ServerSettings.check(configuration, environment::warn);
      if (isMember) {
        ServerCommand.checkStore(configuration, extensions.storage(), plugins);
      }
      DataDirectoryCheck.run(configuration, extensions.storage().name());
      ServerOptions options =
          ServerSettings.of(
              configuration,
              configuration.dataDirectory(),
              isMember ? Optional.of(ServerCommand.peerSettings(configuration)) : Optional.empty(),
              extensions,
              plugins);
      checkKubernetes(configuration, options, environment);
      options.manifests().warnings().forEach(environment::warn);
      StartCheck.run(options, plugins).forEach(note -> environment.out().println("note: " + note));
      if (!options.manifests().isEmpty()) {
        checkManifests(configuration, options, plugins, environment);
      }
      environment.out().println("the configuration is valid");
      return ExitStatus.CLEAN;
    }
  }

  private static void checkKubernetes(
      Configuration configuration, ServerOptions options, CommandEnvironment environment)
      throws SpiException {
    KubernetesRelease fitting = KubernetesRelease.of(options.kubernetes().features());
    KubernetesRelease expected = ExpectedVersion.of(configuration);
    if (!fitting.equals(expected)) {
      environment.warn(
          ("the feature gates, APIs, manifests or --real-nodes do not fit Kubernetes %s; the server starts only if"
                  + " its store is of a version that they fit, such as %s")
              .formatted(expected, fitting));
    }
  }

  private static void checkManifests(
      Configuration configuration,
      ServerOptions options,
      PluginRegistry plugins,
      CommandEnvironment environment)
      throws SpiException {
    if (ManifestDryRun.startsEmpty(configuration, options)) {
      ManifestDryRun.run(configuration, options, plugins);
    } else {
      environment
          .out()
          .println(
              "note: the cluster may already have objects, so the manifests were not checked for"
                  + " missing Namespaces or CRDs, or against admission");
    }
  }
}
