package io.binnacle.cli.takeover;

import io.binnacle.cli.command.server.ServerCommand;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.StartCheck;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.ConfigurationFile;
import io.binnacle.settings.KebabCase;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.settings.server.ServerSettings;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds everything in an imported configuration with which a server would not start. A check ends
/// at its first error, so it is repeated without what that error names.
public final class SettingsCheck {
  private SettingsCheck() {}

  /// @param name the file's name in the errors
  /// @return the errors
  public static List<String> run(String name, ObjectValue content, PluginRegistry plugins) {
    List<String> errors = new ArrayList<>();
    Optional<ObjectValue> rest = Optional.of(content);
    while (rest.isPresent()) {
      try {
        check(new ConfigurationFile(name, rest.get()), plugins);
        break;
      } catch (SpiException e) {
        String error = String.valueOf(e.getMessage());
        errors.add(error);
        rest = withoutCause(rest.get(), error, name + ": ");
      }
    }
    try {
      // On the whole content, because the loop may have left out one of the two settings.
      Setting.AUDIT.check(configuration(new ConfigurationFile(name, content)));
    } catch (SpiException e) {
      if (!errors.contains(String.valueOf(e.getMessage()))) {
        errors.add(String.valueOf(e.getMessage()));
      }
    }
    return errors;
  }

  private static Configuration configuration(ConfigurationFile file) throws SpiException {
    return Configuration.of(Map.of(), Map.of(), Optional.of(file));
  }

  private static void check(ConfigurationFile file, PluginRegistry plugins) throws SpiException {
    Configuration configuration = configuration(file);
    EnabledExtensions.checkSections(configuration, plugins);
    EnabledExtensions extensions = EnabledExtensions.of(configuration);
    extensions.check(plugins);
    KubernetesSettings.check(configuration, _ -> {});
    StartCheck.run(
        ServerSettings.of(
            configuration,
            configuration.dataDirectory(),
            Optional.of(ServerCommand.peerSettings(configuration)),
            extensions,
            plugins),
        plugins);
  }

  /// Returns empty if the error names nothing that can be left out.
  ///
  /// @param prefix comes before a key in the error
  private static Optional<ObjectValue> withoutCause(
      ObjectValue content, String error, String prefix) {
    for (String key : content.names()) {
      Optional<ObjectValue> section = content.object(key);
      if (section.isPresent()) {
        Optional<ObjectValue> smaller = withoutCause(section.get(), error, key + ".");
        if (smaller.isPresent()) {
          return Optional.of(content.with(key, smaller.get()));
        }
      } else if (error.contains(prefix + key + ":")
          || error.contains("--" + key + ":")
          || namesFile(error, content.text(key).orElse(""))) {
        return Optional.of(withoutItem(content, key, error));
      }
    }
    return Optional.empty();
  }

  private static boolean namesFile(String error, String value) {
    return value.startsWith("/") && error.contains(value + ":");
  }

  /// Of a list, removes only the item that the error names.
  private static ObjectValue withoutItem(ObjectValue content, String key, String error) {
    List<Value> others =
        content.texts(key).stream()
            .filter(item -> !mentions(error, item.replaceFirst("=.*", "")))
            .<Value>map(Value::of)
            .toList();
    return others.size() < content.items(key).size()
        ? content.with(key, new ListValue(others))
        : content.without(key);
  }

  private static boolean mentions(String error, String item) {
    return Stream.of(error.split("[\\s\",:;=]+", -1))
        .anyMatch(word -> word.equals(item) || word.equals(KebabCase.of(item)));
  }
}
