package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.spi.value.ObjectValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The plugins that a profile enables and disables, for one extension point or for all
/// (`multiPoint`).
///
/// @param enabled the weights by the names of the plugins, in order; 0 for none
/// @param disabled the names of plugins, or `*` for all defaults
record PluginSet(Map<String, Integer> enabled, Set<String> disabled) {
  static final String ALL = "*";

  /// Parses a `PluginSet`, for example the field `multiPoint`.
  static PluginSet of(ObjectValue plugins, String field) {
    Map<String, Integer> enabled = new LinkedHashMap<>();
    for (ObjectValue plugin : plugins.objects(field, "enabled")) {
      enabled.put(plugin.text("name").orElse(""), plugin.integer("weight").orElse(0L).intValue());
    }
    return new PluginSet(enabled, names(plugins.objects(field, "disabled")));
  }

  private static Set<String> names(List<ObjectValue> plugins) {
    return plugins.stream()
        .map(plugin -> plugin.text("name").orElse(""))
        .collect(Collectors.toSet());
  }

  boolean disables(String plugin) {
    return disabled.contains(ALL) || disabled.contains(plugin);
  }

  /// Returns the default plugins without those that this set disables. The plugins that it enables
  /// replace defaults of the same name or come last.
  Map<String, Integer> appliedTo(Map<String, Integer> defaults) {
    Map<String, Integer> result = new LinkedHashMap<>();
    defaults.forEach(
        (name, weight) -> {
          if (!disables(name)) {
            result.put(name, enabled.getOrDefault(name, weight));
          }
        });
    enabled.forEach(result::putIfAbsent);
    return result;
  }

  /// Returns the plugins of the extension point of this set in kube-scheduler's order: those that
  /// both this set and `multiPoint` enable, the others of `multiPoint`, the others of this set.
  ///
  /// @param multiPoint the plugins that are enabled for all extension points
  Map<String, Integer> combinedWith(Map<String, Integer> multiPoint) {
    Map<String, Integer> result = new LinkedHashMap<>(enabled);
    result.keySet().removeIf(name -> !multiPoint.containsKey(name) || disables(name));
    multiPoint.forEach(
        (name, weight) -> {
          if (!disables(name)) {
            result.putIfAbsent(name, weight);
          }
        });
    enabled.forEach(result::putIfAbsent);
    return result;
  }
}
