package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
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
  private final UpstreamPlugins upstream;
  private final ValidatedField profile;

  /// Empty for a plugin whose failure has been reported.
  private final Map<String, Optional<OutOfTreePlugin>> created = new HashMap<>();

  OutOfTreePluginRules(
      SchedulerPluginRegistry registry, UpstreamPlugins upstream, ValidatedField profile) {
    this.upstream = upstream;
    this.registry = registry;
    this.profile = profile;
  }

  boolean isInstalled(String name) {
    return !upstream.exists(name) && registry.names().contains(name);
  }

  /// @param enabled an item of `enabled` that names an installed plugin
  void checkEnabled(ValidatedField enabled, String point) {
    String name = enabled.field("name").text();
    Optional<OutOfTreePlugin> plugin = created.computeIfAbsent(name, _ -> create(name, enabled));
    if (plugin.isPresent() && !plugin.get().implementsPoint(point)) {
      enabled.report("plugin " + FieldError.quote(name) + " does not extend " + point);
    }
  }

  private Optional<OutOfTreePlugin> create(String name, ValidatedField enabled) {
    Optional<ValidatedField> config =
        profile.field("pluginConfig").items().stream()
            .filter(item -> item.field("name").text().equals(name))
            .findFirst();
    Optional<ValidatedField> args =
        config.map(item -> item.field("args")).filter(ValidatedField::isPresent);
    if (args.isPresent() && !(args.get().value().orElseThrow() instanceof ObjectValue)) {
      args.get().report("must be a map");
      return Optional.empty();
    }
    try {
      OutOfTreePlugin plugin =
          OutOfTreePlugin.create(
              registry, name, args.map(ValidatedField::object).orElse(ObjectValue.empty()));
      if (plugin.plugin() instanceof Checkable checkable) {
        checkable.check();
      }
      return Optional.of(plugin);
    } catch (SpiException e) {
      config
          .orElse(enabled)
          .report("initializing plugin " + FieldError.quote(name) + ": " + e.getMessage());
      return Optional.empty();
    }
  }
}
