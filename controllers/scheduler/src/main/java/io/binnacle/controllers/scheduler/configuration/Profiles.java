package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.controllers.scheduler.extender.HttpExtender;
import io.binnacle.controllers.scheduler.framework.Extender;
import io.binnacle.controllers.scheduler.framework.Extenders;
import io.binnacle.controllers.scheduler.framework.PostFilter;
import io.binnacle.controllers.scheduler.framework.Profile;
import io.binnacle.controllers.scheduler.framework.Profile.WeightedPlugin;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.controllers.scheduler.outoftree.OutOfTreePlugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.scheduler.SchedulerPluginRegistry;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Creates the profiles that a `KubeSchedulerConfiguration` describes.
public final class Profiles {
  private static final String DEFAULT_NAME = "default-scheduler";

  private final PluginCatalog catalog;
  private final UpstreamPlugins upstream;
  private final SchedulerPluginRegistry installed;
  private final Extenders extenders;
  private final int percentageOfNodesToScore;

  /// The extended resources that extenders check instead of `NodeResourcesFit`.
  private final List<Value> ignoredResources;

  private Profiles(ObjectValue configuration, PluginContext context) throws SpiException {
    this.catalog = new PluginCatalog(context);
    this.upstream = new UpstreamPlugins(context.kubernetesFeatures().version());
    this.installed = context.schedulerPlugins();
    this.percentageOfNodesToScore =
        configuration.integer("percentageOfNodesToScore").orElse(0L).intValue();
    List<Extender> created = new ArrayList<>();
    for (ObjectValue extender : configuration.objects("extenders")) {
      created.add(new HttpExtender(extender, context::jsonClient));
    }
    this.extenders = new Extenders(created);
    this.ignoredResources =
        configuration.objects("extenders").stream()
            .flatMap(extender -> extender.objects("managedResources").stream())
            .filter(resource -> resource.flag("ignoredByScheduler"))
            .flatMap(resource -> resource.get("name").stream())
            .toList();
  }

  /// Returns the profiles by their `schedulerName`.
  ///
  /// @param configuration the content of a [SchedulerConfigurationFile]; if it is empty, only the
  ///   default profile exists
  /// @throws SpiException when a plugin or extender cannot be created
  public static Map<String, Profile> of(ObjectValue configuration, PluginContext context)
      throws SpiException {
    Profiles profiles = new Profiles(configuration, context);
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
    Map<String, SchedulingPlugin> filtering = new LinkedHashMap<>();
    for (String name : filters.keySet()) {
      plugin(name, arguments).ifPresent(plugin -> filtering.put(name, plugin));
    }
    List<WeightedPlugin> scoring = new ArrayList<>();
    for (Map.Entry<String, Integer> score : scores.entrySet()) {
      SchedulingPlugin existing = filtering.get(score.getKey());
      Optional<SchedulingPlugin> plugin =
          existing == null ? plugin(score.getKey(), arguments) : Optional.of(existing);
      int weight = Math.max(1, score.getValue());
      plugin.ifPresent(found -> scoring.add(new WeightedPlugin(found, weight)));
    }
    return new Profile(
        nameOf(profile),
        List.copyOf(filtering.values()),
        scoring,
        postFilters(PluginSet.of(plugins, "postFilter").combinedWith(multiPoint)),
        extenders,
        profile
            .integer("percentageOfNodesToScore")
            .map(Long::intValue)
            .orElse(percentageOfNodesToScore));
  }

  private Optional<SchedulingPlugin> plugin(String name, Map<String, ObjectValue> arguments)
      throws SpiException {
    ObjectValue args = arguments.getOrDefault(name, ObjectValue.empty());
    if (name.equals("NodeResourcesFit") && !ignoredResources.isEmpty()) {
      // As in kube-scheduler, the extenders' resources replace those of the profile.
      return catalog.plugin(name, args.with("ignoredResources", new ListValue(ignoredResources)));
    }
    if (PluginCatalog.defaults().containsKey(name)) {
      return catalog.plugin(name, args);
    }
    // A valid file can name plugins of kube-scheduler that are not implemented here.
    return upstream.exists(name)
        ? Optional.empty()
        : Optional.of(OutOfTreePlugin.create(installed, name, args));
  }

  private List<PostFilter> postFilters(Map<String, Integer> names) {
    return names.keySet().stream().flatMap(name -> catalog.postFilter(name).stream()).toList();
  }
}
