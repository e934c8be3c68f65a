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

  private final PluginCatalog catalog;
  private final int percentageOfNodesToScore;

  private Profiles(PluginCatalog catalog, int percentageOfNodesToScore) {
    this.catalog = catalog;
    this.percentageOfNodesToScore = percentageOfNodesToScore;
  }

  /// Returns the profiles by their `schedulerName`.
  ///
  /// @param configuration the content of a [SchedulerConfigurationFile]; if it is empty, only the
  ///   default profile exists
  /// @throws SpiException when a plugin cannot be created
  public static Map<String, Profile> of(ObjectValue configuration, PluginContext context)
      throws SpiException {
    Profiles profiles =
        new Profiles(
            new PluginCatalog(context),
            FieldValues.number(configuration, "percentageOfNodesToScore"));
    List<ObjectValue> configured = configuration.objects("profiles");
    Map<String, Profile> byName = new LinkedHashMap<>();
    for (ObjectValue value : configured.isEmpty() ? List.of(ObjectValue.empty()) : configured) {
      Profile profile = profiles.create(value);
      byName.put(profile.schedulerName(), profile);
    }
    return byName;
  }

  static String nameOf(ObjectValue profile) {
    return profile.text("schedulerName").orElse(DEFAULT_NAME);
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
        // A valid file can name plugins of kube-scheduler that are not implemented here.
        if (!created.containsKey(name) && PluginCatalog.defaults().containsKey(name)) {
          catalog
              .plugin(name, arguments.getOrDefault(name, ObjectValue.empty()))
              .ifPresent(plugin -> created.put(name, plugin));
        }
      }
    }
    return new Profile(
        nameOf(profile),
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
