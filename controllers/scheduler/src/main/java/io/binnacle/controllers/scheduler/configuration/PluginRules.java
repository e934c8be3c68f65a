package io.binnacle.controllers.scheduler.configuration;

import static io.binnacle.controllers.scheduler.configuration.FieldChecks.requireUnique;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Validates which plugins a profile enables, as kube-scheduler does when it builds the profile.
///
/// @param plugins the field `plugins` of the profile
record PluginRules(
    ValidatedField plugins,
    UpstreamPlugins upstream,
    OutOfTreePluginRules outOfTree,
    IgnoredFields ignored) {
  /// The extension points whose plugins can be chosen. A plugin's other steps run with these.
  private static final Set<String> CONFIGURABLE_POINTS =
      Set.of(UpstreamPlugins.MULTI_POINT, "filter", "postFilter", "score");

  private static final Set<String> REMOVED =
      Set.of("AzureDiskLimits", "CinderLimits", "EBSLimits", "GCEPDLimits");

  /// The plugins whose work is done if, and only if, a feature gate is enabled.
  private static final Map<String, FeatureGate> GATED =
      Map.of(
          "GangScheduling",
          FeatureGate.GENERIC_WORKLOAD,
          "DeferredPodScheduling",
          FeatureGate.IN_PLACE_POD_VERTICAL_SCALING_SCHEDULER_PREEMPTION);

  static PluginSet setOf(ValidatedField plugins, String point) {
    return PluginSet.of(plugins.object(), point);
  }

  void check() {
    for (String point : plugins.keys()) {
      ValidatedField set = plugins.field(point);
      List<ValidatedField> enabled = set.field("enabled").items();
      requireUnique(enabled, plugin -> plugin.field("name").text());
      enabled.forEach(plugin -> checkEnabled(plugin, point));
      if (CONFIGURABLE_POINTS.contains(point)) {
        set.field("disabled").items().forEach(this::checkDisabled);
      } else {
        checkDependentPoint(set, point);
      }
    }
    requireAt("queueSort", "PrioritySort");
    requireAt("bind", "DefaultBinder");
  }

  /// Rejects a set that separates a plugin's step from the one with which it runs here.
  private void checkDependentPoint(ValidatedField set, String point) {
    PluginSet selected = setOf(plugins, point);
    for (String name : PluginCatalog.defaults().keySet()) {
      String leading =
          point.equals("preScore")
              ? "score"
              : name.equals(PluginCatalog.PREEMPTION) ? "postFilter" : "filter";
      boolean runs = setOf(plugins, leading).combinedWith(multiPoint()).containsKey(name);
      boolean isEnabled = selected.enabled().containsKey(name);
      boolean differs =
          runs ? selected.disables(name) && !isEnabled : isEnabled && !point.equals("preScore");
      if (differs
          && upstream.implementsPoint(name, point)
          && !PluginCatalog.ALWAYS_ENABLED.contains(name)) {
        set.report(
            "is not supported: %s runs at %s only if it runs at %s; configure both alike, or use multiPoint"
                .formatted(name, point, leading));
        return;
      }
    }
    selected.disabled().forEach(name -> requireGate(set, name, /* isEnabled= */ false));
  }

  /// Rejects enabling or disabling a plugin against its feature gate.
  private void requireGate(ValidatedField field, String plugin, boolean isEnabled) {
    FeatureGate gate = GATED.get(plugin);
    if (gate != null && plugins.isEnabled(gate) != isEnabled) {
      field.report(
          "is not supported: only the feature gate %s enables and disables %s"
              .formatted(gate.gateName(), plugin));
    }
  }

  private void checkEnabled(ValidatedField plugin, String point) {
    String name = plugin.field("name").text();
    if (outOfTree.isInstalled(name)) {
      outOfTree.checkEnabled(plugin, point);
    } else if (!upstream.exists(name)) {
      plugin.report("plugin " + FieldError.quote(name) + " does not exist");
    } else if (!upstream.implementsPoint(name, point)) {
      plugin.report("plugin " + FieldError.quote(name) + " does not extend " + point);
    } else if (GATED.containsKey(name)) {
      requireGate(plugin, name, /* isEnabled= */ true);
    } else if (!PluginCatalog.defaults().containsKey(name)) {
      plugin.report("is not supported: the plugin " + name + " is not implemented; remove it");
    } else if (plugin.field("weight").integer().orElse(0) < 0) {
      plugin.field("weight").reportInvalid("a negative weight is not supported");
    }
  }

  private void checkDisabled(ValidatedField plugin) {
    String name = plugin.field("name").text();
    if (PluginCatalog.ALWAYS_ENABLED.contains(name)) {
      ignored.add(plugin, "the plugin " + name + " cannot be disabled");
    } else if (GATED.containsKey(name)) {
      requireGate(plugin, name, /* isEnabled= */ false);
    } else if (!name.equals(PluginSet.ALL)
        && !upstream.exists(name)
        && !outOfTree.isInstalled(name)) {
      ignored.add(plugin, "plugin " + FieldError.quote(name) + " does not exist");
    }
  }

  private void requireAt(String point, String plugin) {
    if (!setOf(plugins, point).combinedWith(multiPoint()).containsKey(plugin)) {
      plugins.report("a " + point + " plugin is required; enable " + plugin);
    }
  }

  private Map<String, Integer> multiPoint() {
    return setOf(plugins, UpstreamPlugins.MULTI_POINT).appliedTo(PluginCatalog.defaults());
  }

  /// Checks an item of the profile's `pluginConfig`.
  void checkConfig(ValidatedField config) {
    String name = config.field("name").text();
    if (REMOVED.contains(name)) {
      config.report("plugin " + FieldError.quote(name) + " was removed from Kubernetes");
    } else if (outOfTree.isInstalled(name)) {
      if (!isEnabled(name)) {
        ignored.add(config, "the profile does not enable the plugin " + name);
      }
    } else if (!upstream.exists(name)) {
      ignored.add(config, "plugin " + FieldError.quote(name) + " does not exist");
    } else if (!name.equals("NodeResourcesFit") || isEnabled(name)) {
      // kube-scheduler validates the arguments of NodeResourcesFit only when it creates the plugin.
      new PluginArgsRules(ignored).check(name, config.field("args"));
    }
  }

  private boolean isEnabled(String plugin) {
    return multiPoint().containsKey(plugin)
        || plugins.keys().stream()
            .anyMatch(point -> setOf(plugins, point).enabled().containsKey(plugin));
  }
}
