package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.error.FieldError;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Validates which plugins a profile enables, as kube-scheduler does when it builds the profile.
///
/// @param plugins the field `plugins` of the profile
record PluginRules(
    ConfigField plugins, OutOfTreePluginRules outOfTree, ValidationResults findings) {
  /// The extension points whose plugins can be chosen. A plugin's other steps run with these.
  static final Set<String> CONFIGURABLE_POINTS =
      Set.of(UpstreamPlugins.MULTI_POINT, "filter", "postFilter", "score");

  private static final Set<String> REMOVED =
      Set.of("AzureDiskLimits", "CinderLimits", "EBSLimits", "GCEPDLimits");

  static PluginSet setOf(ConfigField plugins, String point) {
    return PluginSet.of(plugins.object(), point);
  }

  void check() {
    for (String point : plugins.names()) {
      ConfigField set = plugins.child(point);
      List<ConfigField> enabled = set.child("enabled").items();
      findings.requireUnique(enabled, plugin -> plugin.child("name").text());
      enabled.forEach(plugin -> checkEnabled(plugin, point));
      if (CONFIGURABLE_POINTS.contains(point)) {
        set.child("disabled").items().forEach(this::checkDisabled);
      } else if (!setOf(plugins, point).isEmpty()) {
        findings.ignored(set, "only multiPoint, filter, postFilter and score select plugins");
      }
    }
    requireAt("queueSort", "PrioritySort");
    requireAt("bind", "DefaultBinder");
  }

  private void checkEnabled(ConfigField plugin, String point) {
    String name = plugin.child("name").text();
    if (outOfTree.isInstalled(name)) {
      outOfTree.checkEnabled(plugin, point);
    } else if (!UpstreamPlugins.exists(name)) {
      findings.error(plugin, "plugin " + FieldError.quote(name) + " does not exist");
    } else if (!UpstreamPlugins.implementsPoint(name, point)) {
      findings.error(plugin, "plugin " + FieldError.quote(name) + " does not extend " + point);
    } else if (!PluginCatalog.defaults().containsKey(name)) {
      findings.ignored(plugin, "the plugin " + name + " is not implemented");
    } else if (plugin.child("weight").integerOr(0) < 0) {
      findings.ignored(plugin.child("weight"), "a negative weight counts as 1");
    }
  }

  private void checkDisabled(ConfigField plugin) {
    String name = plugin.child("name").text();
    if (PluginCatalog.ALWAYS_ENABLED.contains(name)) {
      findings.ignored(plugin, "the plugin " + name + " cannot be disabled");
    } else if (!name.equals(PluginSet.ALL)
        && !UpstreamPlugins.exists(name)
        && !outOfTree.isInstalled(name)) {
      findings.ignored(plugin, "plugin " + FieldError.quote(name) + " does not exist");
    }
  }

  private void requireAt(String point, String plugin) {
    if (!setOf(plugins, point).combinedWith(multiPoint()).containsKey(plugin)) {
      findings.error(plugins, "a " + point + " plugin is required; enable " + plugin);
    }
  }

  private Map<String, Integer> multiPoint() {
    return setOf(plugins, UpstreamPlugins.MULTI_POINT).appliedTo(PluginCatalog.defaults());
  }

  /// Checks an item of the profile's `pluginConfig`.
  void checkConfig(ConfigField config) {
    String name = config.child("name").text();
    if (REMOVED.contains(name)) {
      findings.error(config, "plugin " + FieldError.quote(name) + " was removed from Kubernetes");
    } else if (outOfTree.isInstalled(name)) {
      if (!isEnabled(name)) {
        findings.ignored(config, "the profile does not enable the plugin " + name);
      }
    } else if (!UpstreamPlugins.exists(name)) {
      findings.ignored(config, "plugin " + FieldError.quote(name) + " does not exist");
    } else if (!name.equals("NodeResourcesFit") || isEnabled(name)) {
      // kube-scheduler validates the arguments of NodeResourcesFit only when it creates the plugin.
      new PluginArgsRules(findings).check(name, config.child("args"));
    }
  }

  private boolean isEnabled(String plugin) {
    return multiPoint().containsKey(plugin)
        || plugins.names().stream()
            .anyMatch(point -> setOf(plugins, point).enabled().containsKey(plugin));
  }
}
