package io.binnacle.cli.command.server;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.datadirectory.DataDirectoryCheck;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.StartCheck;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.HiddenPasswords;
import io.binnacle.settings.Setting;
import io.binnacle.settings.SettingValue;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.settings.server.ExpectedVersion;
import io.binnacle.settings.server.ServerSettings;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Prints and checks the configuration.
public final class ConfigCommands {
  private ConfigCommands() {}

  /// Prints YAML that is a valid configuration file; comments name the source of each value.
  public static int print(CommandCall call) {
    for (Setting<?> setting : Setting.values()) {
      SettingValue value = call.configuration().value(setting);
      call.out()
          .printf("%-50s # %s%n", setting.key() + ": " + toYaml(setting, value), value.origin());
    }
    for (ExtensionPoint<?> point : ExtensionPoint.WITH_SECTION) {
      ObjectValue sections = call.configuration().sections(point);
      if (!sections.isEmpty()) {
        call.out().printf("%-50s # %s%n", point.key() + ":", call.configuration().fileName());
        for (String name : sections.names()) {
          Value section = HiddenPasswords.in(sections.object(name).orElse(ObjectValue.empty()));
          call.print("  " + quoted(name) + ": " + JsonWriter.text(section));
        }
      }
    }
    return ExitStatus.CLEAN;
  }

  private static String toYaml(Setting<?> setting, SettingValue value) {
    String text = HiddenPasswords.in(setting, value.text());
    if (setting.isSecret() && !text.isEmpty()) {
      return text;
    }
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

  public static int check(CommandCall call) throws SpiException {
    Configuration configuration = call.configuration();
    try (PluginRegistry plugins = call.loadPlugins()) {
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
      if (!extensions.admissionWarnings().isEmpty()) {
        throw SpiException.misconfigured(
            String.join("; ", extensions.admissionWarnings()) + "; correct or remove it");
      }
      ServerSettings.check(configuration, call::warn);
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
      checkKubernetes(call, options);
      options.manifests().warnings().forEach(call::warn);
      StartCheck.run(options, plugins).forEach(note -> call.print("note: " + note));
      options.audit().requireKnownFields();
      if (!options.manifests().isEmpty()) {
        checkManifests(call, options, plugins);
      }
      call.print("the configuration is valid");
      return ExitStatus.CLEAN;
    }
  }

  private static void checkKubernetes(CommandCall call, ServerOptions options) throws SpiException {
    KubernetesRelease fitting = KubernetesRelease.of(options.kubernetes().features());
    KubernetesRelease expected = ExpectedVersion.of(call.configuration());
    if (!fitting.equals(expected)) {
      call.warn(
          ("the feature gates, APIs, manifests or --real-nodes do not fit Kubernetes %s; the server"
                  + " starts only if its store is of a version that they fit, such as %s")
              .formatted(expected, fitting));
    }
  }

  private static void checkManifests(
      CommandCall call, ServerOptions options, PluginRegistry plugins) throws SpiException {
    if (ManifestDryRun.startsEmpty(call.configuration(), options)) {
      ManifestDryRun.run(call.configuration(), options, plugins);
    } else {
      call.print(
          "note: the cluster may already have objects, so the manifests were not checked for"
              + " missing Namespaces or CRDs, or against admission");
    }
  }
}
