package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.scheduler.devices.DynamicResources;
import io.binnacle.controllers.scheduler.framework.PostFilter;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.controllers.scheduler.plugins.ImageLocality;
import io.binnacle.controllers.scheduler.plugins.InterPodAffinity;
import io.binnacle.controllers.scheduler.plugins.NodeAffinity;
import io.binnacle.controllers.scheduler.plugins.NodeDeclaredFeatures;
import io.binnacle.controllers.scheduler.plugins.NodeName;
import io.binnacle.controllers.scheduler.plugins.NodePorts;
import io.binnacle.controllers.scheduler.plugins.NodeResourcesBalancedAllocation;
import io.binnacle.controllers.scheduler.plugins.NodeResourcesFit;
import io.binnacle.controllers.scheduler.plugins.NodeUnschedulable;
import io.binnacle.controllers.scheduler.plugins.PodTopologySpread;
import io.binnacle.controllers.scheduler.plugins.ResourceScore;
import io.binnacle.controllers.scheduler.plugins.TaintToleration;
import io.binnacle.controllers.scheduler.plugins.WorkloadSelectors;
import io.binnacle.controllers.scheduler.preemption.Preemption;
import io.binnacle.controllers.scheduler.volumes.NodeVolumeLimits;
import io.binnacle.controllers.scheduler.volumes.VolumeBinding;
import io.binnacle.controllers.scheduler.volumes.VolumeObjects;
import io.binnacle.controllers.scheduler.volumes.VolumeRestrictions;
import io.binnacle.controllers.scheduler.volumes.VolumeZone;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Namespace;
import io.binnacle.views.core.v1.TopologySpreadConstraint;
import io.binnacle.views.policy.v1.PodDisruptionBudget;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Creates the scheduling plugins by their names.
final class PluginCatalog {
  static final String PREEMPTION = "DefaultPreemption";

  /// The plugins that cannot be disabled, since other parts of the scheduler do their work.
  static final Set<String> ALWAYS_ENABLED =
      Set.of("SchedulingGates", "PrioritySort", "DefaultBinder");

  private final KubernetesFeatures features;
  private final WorkloadSelectors workloads;
  private final TypedInformer<Namespace> namespaces;
  private final VolumeObjects volumes;

  /// All profiles share it, since it keeps track of the volumes that are reserved for pods.
  private final VolumeBinding volumeBinding;

  /// All profiles share it, since it keeps track of the devices that are reserved for pods.
  private final DynamicResources devices;

  private final Preemption preemption;

  PluginCatalog(PluginContext context) {
    this.features = context.kubernetesFeatures();
    this.workloads = WorkloadSelectors.of(context);
    this.namespaces = TypedInformer.of(context, Namespace.TYPE);
    this.volumes = VolumeObjects.of(context);
    this.volumeBinding = new VolumeBinding(volumes);
    this.devices = DynamicResources.of(context);
    this.preemption =
        new Preemption(
            TypedInformer.of(context, PodDisruptionBudget.TYPE),
            context.random(),
            features.version());
  }

  /// The default plugins with their weights.
  static Map<String, Integer> defaults() {
    Map<String, Integer> weights = new LinkedHashMap<>();
    weights.put("SchedulingGates", 0);
    weights.put("PrioritySort", 0);
    weights.put("NodeUnschedulable", 0);
    weights.put("NodeName", 0);
    weights.put("TaintToleration", 3);
    weights.put("NodeAffinity", 2);
    weights.put("NodePorts", 0);
    weights.put("NodeResourcesFit", 1);
    weights.put("VolumeRestrictions", 0);
    weights.put("NodeVolumeLimits", 0);
    weights.put("VolumeBinding", 0);
    weights.put("VolumeZone", 0);
    weights.put("PodTopologySpread", 2);
    weights.put("InterPodAffinity", 2);
    weights.put("DynamicResources", 2);
    weights.put(PREEMPTION, 0);
    weights.put("NodeResourcesBalancedAllocation", 1);
    weights.put("ImageLocality", 1);
    weights.put("DefaultBinder", 0);
    weights.put("NodeDeclaredFeatures", 0);
    return weights;
  }

  Optional<PostFilter> postFilter(String name) {
    return switch (name) {
      case PREEMPTION -> Optional.of(preemption);
      case "DynamicResources" -> Optional.of(devices);
      default -> Optional.empty();
    };
  }

  /// @param arguments the `args` in the profile's `pluginConfig`; may be empty
  /// @return empty for a plugin that neither excludes nor compares nodes
  Optional<SchedulingPlugin> plugin(String name, ObjectValue arguments) throws SpiException {
    if (ALWAYS_ENABLED.contains(name)
        || name.equals(PREEMPTION)
        || (name.equals("NodeDeclaredFeatures")
            && !FeatureGate.NODE_DECLARED_FEATURES.isEnabledIn(features))) {
      return Optional.empty();
    }
    return Optional.of(
        switch (name) {
          case "NodeUnschedulable" -> new NodeUnschedulable();
          case "NodeName" -> new NodeName();
          case "TaintToleration" -> new TaintToleration();
          case "NodeAffinity" ->
              NodeAffinity.of(arguments.object("addedAffinity").orElse(ObjectValue.empty()));
          case "NodeDeclaredFeatures" -> new NodeDeclaredFeatures();
          case "NodePorts" -> new NodePorts();
          case "NodeResourcesFit" -> resourcesFit(arguments);
          case "VolumeRestrictions" -> new VolumeRestrictions(volumes);
          case "NodeVolumeLimits" ->
              new NodeVolumeLimits(volumes, FeatureGate.VOLUME_LIMIT_SCALING.isEnabledIn(features));
          case "VolumeBinding" ->
              FeatureGate.STORAGE_CAPACITY_SCORING.isEnabledIn(features)
                  ? volumeBinding.withTimeoutOf(arguments).withScoring(arguments)
                  : volumeBinding.withTimeoutOf(arguments);
          case "VolumeZone" -> new VolumeZone(volumes);
          case "PodTopologySpread" -> topologySpread(arguments);
          case "InterPodAffinity" ->
              new InterPodAffinity(
                  namespaces,
                  arguments.integer("hardPodAffinityWeight").orElse(1L).intValue(),
                  arguments.flag("ignorePreferredTermsOfExistingPods"));
          case "NodeResourcesBalancedAllocation" ->
              NodeResourcesBalancedAllocation.of(
                  arguments, devices::deviceCounter, features.version());
          case "ImageLocality" -> new ImageLocality(features.version());
          case "DynamicResources" -> devices.withArguments(arguments);
          default ->
              throw SpiException.misconfigured("the scheduler has no plugin \"" + name + "\"");
        });
  }

  private NodeResourcesFit resourcesFit(ObjectValue arguments) {
    Set<String> ignored = new HashSet<>(arguments.texts("ignoredResources"));
    ignored.addAll(arguments.texts("ignoredResourceGroups"));
    return new NodeResourcesFit(
        arguments
            .object("scoringStrategy")
            .map(ResourceScore::of)
            .orElse(ResourceScore.LEAST_ALLOCATED),
        HashTables.setOf(ignored),
        devices::hasDeviceClass,
        devices::deviceCounter);
  }

  private PodTopologySpread topologySpread(ObjectValue arguments) {
    List<ObjectValue> constraints = arguments.objects("defaultConstraints");
    boolean isSystemDefault =
        arguments.text("defaultingType").orElse("System").equals("System") && constraints.isEmpty();
    return new PodTopologySpread(
        workloads,
        isSystemDefault
            ? PodTopologySpread.SYSTEM_DEFAULTS
            : constraints.stream().map(TopologySpreadConstraint::of).toList(),
        isSystemDefault,
        features.version());
  }
}
