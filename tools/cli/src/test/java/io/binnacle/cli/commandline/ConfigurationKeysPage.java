package io.binnacle.cli.commandline;

import io.binnacle.kernel.plugin.ConfigKey;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginException;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The reference of the built-in plugins' configuration sections.
final class ConfigurationKeysPage {
  private static final String INTRODUCTION =
      """
      This page lists the keys of the built-in plugins in the [configuration file](configuration.md#plugin-sections). For the
      top-level keys, see [Server flags](flags.md). An extension that is not listed has no keys.

      Each heading is the path of a section: `storage.h2` is the key `h2` below `storage`. In a key, a dot separates nested
      keys, and `[]` stands for each item of a list. A required key of a nested object is required only if the object is
      present. Controller keys are named after the kube-controller-manager flags, where those exist.

      `dev` and named clusters have [other defaults](../operations/stores.md#configure-history-retention) for the `compaction-*` keys.
      """;

  private final RecordJavadoc javadoc;

  private ConfigurationKeysPage(RecordJavadoc javadoc) {
    this.javadoc = javadoc;
  }

  static String text() throws IOException, PluginException {
    ConfigurationKeysPage keys = new ConfigurationKeysPage(new RecordJavadoc());
    Markdown page = new Markdown("Configuration keys", "the Javadoc of the configuration records");
    page.add(INTRODUCTION);
    List<ExtensionPoint<?>> points = new ArrayList<>(ExtensionPoint.ALL);
    points.sort(Comparator.comparing(ExtensionPoint::key));
    try (PluginRegistry plugins =
        PluginRegistry.load(
            ConfigurationKeysPage.class.getClassLoader(), Optional.empty(), PluginSections.NONE)) {
      for (ExtensionPoint<?> point : points) {
        for (String name : plugins.names(point)) {
          ExtensionChoice choice = ExtensionChoice.of(point, name, "the reference");
          List<List<String>> rows = keys.rows(plugins.factory(point, choice).configType());
          if (!rows.isEmpty()) {
            page.add("## " + choice.path());
            page.addTable(List.of("Key", "Type", "Default", "Description"), rows);
          }
        }
      }
    }
    return page.text();
  }

  private List<List<String>> rows(Class<?> type) {
    return ConfigKey.of(type).stream()
        .map(
            key ->
                List.of(
                    Markdown.code(key.path()),
                    key.typeName(Markdown::code),
                    key.isRequired()
                        ? "Required"
                        : key.defaultValue().map(Markdown::code).orElse(""),
                    sentence(javadoc.of(key.component()))))
        .toList();
  }

  /// The text of a `@param` tag is Markdown already.
  private static String sentence(String text) {
    String escaped = text.replace("<", "&lt;").replace("|", "&#124;");
    return Character.toUpperCase(escaped.charAt(0))
        + escaped.substring(1)
        + (escaped.endsWith(".") ? "" : ".");
  }
}
