package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides whether the scheduler still runs with a file that kube-scheduler rejects. Release 0.2.0
/// checked only what this class checks, and an upgrade must not stop a cluster that worked. Do not
/// extend these lists: a file that uses anything newer must be valid.
final class LegacyConfigurationCheck {
  private static final String PERCENTAGE = "percentageOfNodesToScore";
  private static final Set<String> OF_CONFIGURATION =
      Set.of("apiVersion", "kind", "profiles", "extenders", PERCENTAGE);
  private static final Set<String> OF_PROFILE =
      Set.of("schedulerName", "plugins", "pluginConfig", PERCENTAGE);
  private static final Map<String, Set<String>> ARGUMENTS =
      Map.of(
          "NodeAffinity", Set.of("addedAffinity"),
          "NodeResourcesFit",
              Set.of("ignoredResources", "ignoredResourceGroups", "scoringStrategy"),
          "PodTopologySpread", Set.of("defaultConstraints", "defaultingType"),
          "InterPodAffinity", Set.of("hardPodAffinityWeight"));

  private LegacyConfigurationCheck() {}

  static boolean accepts(ObjectValue file) {
    if (file.isEmpty()) {
      return true;
    }
    List<ObjectValue> profiles = file.objects("profiles");
    return file.hasTextAt(ConfigurationSchema.KIND, "kind")
        && file.text("apiVersion").orElse("").startsWith("kubescheduler.config.k8s.io/")
        && hasNoExtenders(file)
        && hasOnly(file, OF_CONFIGURATION)
        && profiles.stream().allMatch(LegacyConfigurationCheck::acceptsProfile)
        && profiles.stream().map(Profiles::nameOf).distinct().count() == profiles.size();
  }

  /// Pods must never be scheduled without an extender, even if it is written in the wrong form.
  private static boolean hasNoExtenders(ObjectValue file) {
    Value extenders = file.get("extenders").orElse(NullValue.NULL);
    return extenders == NullValue.NULL || (extenders instanceof ListValue list && list.isEmpty());
  }

  private static boolean hasOnly(ObjectValue object, Set<String> fields) {
    int percentage = object.integer(PERCENTAGE).orElse(0L).intValue();
    return fields.containsAll(object.names()) && percentage >= 0 && percentage <= 100;
  }

  private static boolean acceptsProfile(ObjectValue profile) {
    ObjectValue plugins = profile.object("plugins").orElse(ObjectValue.empty());
    return hasOnly(profile, OF_PROFILE)
        && plugins.names().stream().allMatch(point -> accepts(point, PluginSet.of(plugins, point)))
        && profile.objects("pluginConfig").stream()
            .allMatch(LegacyConfigurationCheck::acceptsConfig);
  }

  private static boolean accepts(String point, PluginSet set) {
    return (set.isEmpty() || PluginRules.CONFIGURABLE_POINTS.contains(point))
        && set.enabled().keySet().stream().allMatch(LegacyConfigurationCheck::exists)
        && set.disabled().stream().noneMatch(PluginCatalog.ALWAYS_ENABLED::contains)
        && set.disabled().stream().allMatch(name -> name.equals(PluginSet.ALL) || exists(name));
  }

  private static boolean exists(String plugin) {
    return PluginCatalog.defaults().containsKey(plugin);
  }

  private static boolean acceptsConfig(ObjectValue config) {
    String plugin = config.text("name").orElse("");
    ObjectValue args = config.object("args").orElse(ObjectValue.empty());
    boolean hasStrategy =
        switch (args.text("scoringStrategy", "type").orElse("LeastAllocated")) {
          case "LeastAllocated", "MostAllocated" -> true;
          case "RequestedToCapacityRatio" ->
              !args.objects("scoringStrategy", "requestedToCapacityRatio", "shape").isEmpty();
          default -> false;
        };
    return exists(plugin)
        && hasStrategy
        && hasOnly(
            args.without("apiVersion").without("kind"), ARGUMENTS.getOrDefault(plugin, Set.of()));
  }
}
