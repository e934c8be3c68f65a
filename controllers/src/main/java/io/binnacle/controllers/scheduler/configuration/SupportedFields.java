package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Rejects a `KubeSchedulerConfiguration` with fields or plugins that this scheduler does not
/// support.
final class SupportedFields {
  private static final String PERCENTAGE = "percentageOfNodesToScore";
  private static final Set<String> OF_CONFIGURATION =
      Set.of("apiVersion", "kind", "profiles", PERCENTAGE);
  private static final Set<String> OF_PROFILE =
      Set.of("schedulerName", "plugins", "pluginConfig", PERCENTAGE);

  /// The extension points whose plugins can be chosen.
  private static final Set<String> POINTS = Set.of("multiPoint", "filter", "postFilter", "score");

  /// The arguments of the plugins that have any.
  private static final Map<String, Set<String>> ARGUMENTS =
      Map.of(
          "NodeAffinity", Set.of("addedAffinity"),
          "NodeResourcesFit",
              Set.of("ignoredResources", "ignoredResourceGroups", "scoringStrategy"),
          "PodTopologySpread", Set.of("defaultConstraints", "defaultingType"),
          "InterPodAffinity", Set.of("hardPodAffinityWeight"));

  private SupportedFields() {}

  static void check(ObjectValue configuration) throws SpiException {
    if (!configuration.objects("extenders").isEmpty()) {
      throw SpiException.misconfigured("the scheduler does not support extenders");
    }
    check(configuration.without("extenders"), "a KubeSchedulerConfiguration", OF_CONFIGURATION);
    for (ObjectValue profile : configuration.objects("profiles")) {
      check(profile, "a profile", OF_PROFILE);
      checkPlugins(profile.object("plugins").orElse(ObjectValue.empty()));
      for (ObjectValue plugin : profile.objects("pluginConfig")) {
        checkArguments(
            plugin.text("name").orElse(""), plugin.object("args").orElse(ObjectValue.empty()));
      }
    }
  }

  private static void check(ObjectValue object, String owner, Set<String> supported)
      throws SpiException {
    for (String name : object.names()) {
      if (!supported.contains(name)) {
        throw SpiException.misconfigured(
            "the scheduler does not support the field \"%s\" of %s".formatted(name, owner));
      }
    }
    int percentage = FieldValues.number(object, PERCENTAGE);
    if (percentage < 0 || percentage > 100) {
      throw SpiException.misconfigured(PERCENTAGE + " must be from 0 to 100");
    }
  }

  private static void checkPlugins(ObjectValue plugins) throws SpiException {
    for (String point : plugins.names()) {
      PluginSet chosen = PluginSet.of(plugins, point);
      if (!POINTS.contains(point) && !chosen.isEmpty()) {
        throw SpiException.misconfigured(
            "the scheduler does not support plugins for the extension point \"" + point + "\"");
      }
      for (String name : chosen.enabled().keySet()) {
        checkName(name);
      }
      for (String name : chosen.disabled()) {
        if (PluginCatalog.ALWAYS_ENABLED.contains(name)) {
          throw SpiException.misconfigured(
              "the scheduler's plugin \"" + name + "\" cannot be disabled");
        }
        if (!name.equals(PluginSet.ALL)) {
          checkName(name);
        }
      }
    }
  }

  private static void checkName(String plugin) throws SpiException {
    if (!PluginCatalog.defaults().containsKey(plugin)) {
      throw SpiException.misconfigured("the scheduler has no plugin \"" + plugin + "\"");
    }
  }

  private static void checkArguments(String plugin, ObjectValue arguments) throws SpiException {
    checkName(plugin);
    check(
        arguments.without("apiVersion").without("kind"),
        "the args of " + plugin,
        ARGUMENTS.getOrDefault(plugin, Set.of()));
    ObjectValue strategy = arguments.object("scoringStrategy").orElse(ObjectValue.empty());
    String type = strategy.text("type").orElse("LeastAllocated");
    boolean isByShape = type.equals("RequestedToCapacityRatio");
    if (!isByShape && !List.of("LeastAllocated", "MostAllocated").contains(type)) {
      throw SpiException.misconfigured(
          "the scheduler does not support the scoringStrategy \"" + type + "\"");
    }
    if (isByShape && strategy.objects("requestedToCapacityRatio", "shape").isEmpty()) {
      throw SpiException.misconfigured("the scoringStrategy \"" + type + "\" needs a shape");
    }
  }
}
