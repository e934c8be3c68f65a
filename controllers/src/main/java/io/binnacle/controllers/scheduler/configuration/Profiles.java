package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.scheduler.framework.PostFilter;
import io.binnacle.controllers.scheduler.framework.Profile;
import io.binnacle.controllers.scheduler.framework.Profile.WeightedPlugin;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the profiles that a `KubeSchedulerConfiguration` describes.
public final class Profiles {
  private static final String DEFAULT_NAME = "default-scheduler";
  private static final String KIND = "KubeSchedulerConfiguration";
  private static final String GROUP = "kubescheduler.config.k8s.io/";

  private final PluginCatalog catalog;
  private final int percentageOfNodesToScore;

  private Profiles(PluginCatalog catalog, int percentageOfNodesToScore) {
    this.catalog = catalog;
    this.percentageOfNodesToScore = percentageOfNodesToScore;
  }

  /// Returns the profiles by their `schedulerName`.
  ///
  /// @param configuration the `KubeSchedulerConfiguration`; if it is empty, only the default
  ///   profile exists
  /// @throws SpiException when the configuration is invalid, or needs what this scheduler lacks
  public static Map<String, Profile> of(ObjectValue configuration, PluginContext context)
      throws SpiException {
    check(configuration);
    Profiles profiles =
        new Profiles(
            new PluginCatalog(context),
            FieldValues.number(configuration, "percentageOfNodesToScore"));
    List<ObjectValue> configured = configuration.objects("profiles");
    Map<String, Profile> byName = new LinkedHashMap<>();
    for (ObjectValue value : configured.isEmpty() ? List.of(ObjectValue.empty()) : configured) {
      Profile profile = profiles.create(value);
      if (byName.put(profile.schedulerName(), profile) != null) {
        throw SpiException.misconfigured(
            "two profiles have the schedulerName \"" + profile.schedulerName() + "\"");
      }
    }
    return byName;
  }

  private static void check(ObjectValue configuration) throws SpiException {
    if (configuration.isEmpty()) {
      return;
    }
    if (!configuration.hasTextAt(KIND, "kind")
        || !configuration.text("apiVersion").orElse("").startsWith(GROUP)) {
      throw SpiException.misconfigured("the scheduler's configuration must be a " + KIND);
    }
    SupportedFields.check(configuration);
  }

  private Profile create(ObjectValue profile) throws SpiException {
    ObjectValue plugins = profile.object("plugins").orElse(ObjectValue.empty());
    Map<String, ObjectValue> arguments = new HashMap<>();
    for (ObjectValue plugin : profile.objects("pluginConfig")) {
      arguments.put(
          plugin.text("name").orElse(""), plugin.object("args").orElse(ObjectValue.empty()));
    }
    Map<String, Integer> multiPoint =
        PluginSet.of(plugins, "multiPoint").appliedTo(PluginCatalog.defaults());
    Map<String, Integer> filters = PluginSet.of(plugins, "filter").combinedWith(multiPoint);
    Map<String, Integer> scores = PluginSet.of(plugins, "score").combinedWith(multiPoint);
    Map<String, SchedulingPlugin> created = new HashMap<>();
    for (Map<String, Integer> names : List.of(filters, scores)) {
      for (String name : names.keySet()) {
        if (!created.containsKey(name)) {
          catalog
              .plugin(name, arguments.getOrDefault(name, ObjectValue.empty()))
              .ifPresent(plugin -> created.put(name, plugin));
        }
      }
    }
    return new Profile(
        profile.text("schedulerName").orElse(DEFAULT_NAME),
        filters.keySet().stream().flatMap(name -> stream(created, name)).toList(),
        weighted(scores, created),
        postFilters(PluginSet.of(plugins, "postFilter").combinedWith(multiPoint)),
        profile
            .integer("percentageOfNodesToScore")
            .map(Long::intValue)
            .orElse(percentageOfNodesToScore));
  }

  private static Stream<SchedulingPlugin> stream(
      Map<String, SchedulingPlugin> created, String name) {
    return Optional.ofNullable(created.get(name)).stream();
  }

  private static List<WeightedPlugin> weighted(
      Map<String, Integer> weights, Map<String, SchedulingPlugin> created) {
    List<WeightedPlugin> weighted = new ArrayList<>();
    weights.forEach(
        (name, weight) ->
            stream(created, name)
                .forEach(plugin -> weighted.add(new WeightedPlugin(plugin, Math.max(1, weight)))));
    return weighted;
  }

  private List<PostFilter> postFilters(Map<String, Integer> names) {
    return names.keySet().stream().flatMap(name -> catalog.postFilter(name).stream()).toList();
  }
}
