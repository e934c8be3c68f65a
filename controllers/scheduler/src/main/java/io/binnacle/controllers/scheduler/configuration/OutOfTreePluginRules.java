package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.controllers.scheduler.outoftree.OutOfTreePlugin;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.scheduler.SchedulerPluginRegistry;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Validates the drop-in plugins that one profile enables, by creating each with its arguments.
/// Confined to one thread.
final class OutOfTreePluginRules {
  private final SchedulerPluginRegistry registry;
  private final ConfigField profile;
  private final ValidationResults findings;

  /// Empty for a plugin whose failure has been reported.
  private final Map<String, Optional<OutOfTreePlugin>> created = new HashMap<>();

  OutOfTreePluginRules(
      SchedulerPluginRegistry registry, ConfigField profile, ValidationResults findings) {
    this.registry = registry;
    this.profile = profile;
    this.findings = findings;
  }

  boolean isInstalled(String name) {
    return !UpstreamPlugins.exists(name) && registry.names().contains(name);
  }

  /// @param enabled an item of `enabled` that names an installed plugin
  void checkEnabled(ConfigField enabled, String point) {
    String name = enabled.child("name").text();
    Optional<OutOfTreePlugin> plugin = created.computeIfAbsent(name, _ -> create(name, enabled));
    if (plugin.isPresent() && !plugin.get().implementsPoint(point)) {
      findings.error(enabled, "plugin " + FieldError.quote(name) + " does not extend " + point);
    }
  }

  private Optional<OutOfTreePlugin> create(String name, ConfigField enabled) {
    Optional<ConfigField> config =
        profile.child("pluginConfig").items().stream()
            .filter(item -> item.child("name").text().equals(name))
            .findFirst();
    Optional<ConfigField> args = config.map(item -> item.child("args")).filter(ConfigField::isSet);
    if (args.isPresent() && !(args.get().value() instanceof ObjectValue)) {
      findings.error(args.get(), "must be a map");
      return Optional.empty();
    }
    try {
      OutOfTreePlugin plugin =
          OutOfTreePlugin.create(
              registry, name, args.map(ConfigField::object).orElse(ObjectValue.empty()));
      if (plugin.plugin() instanceof Checkable checkable) {
        checkable.check();
      }
      return Optional.of(plugin);
    } catch (SpiException e) {
      findings.error(
          config.orElse(enabled),
          "initializing plugin " + FieldError.quote(name) + ": " + e.getMessage());
      return Optional.empty();
    }
  }
}
