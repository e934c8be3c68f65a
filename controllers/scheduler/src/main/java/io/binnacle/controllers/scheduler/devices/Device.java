package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.claim.DeviceTaintRules;
import io.binnacle.controllers.common.node.NodeMatcher;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.NodeSelector;
import io.binnacle.views.resource.v1.DeviceAttribute;
import io.binnacle.views.resource.v1.DeviceCounterConsumption;
import io.binnacle.views.resource.v1.DeviceTaint;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import io.binnacle.views.resource.v1.ResourceSliceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A device of a ResourceSlice.
///
/// @param spec the entry in the slice's `devices`
/// @param counters what the device consumes while it is allocated, by counter set
/// @param skippedOperations the calls of the kubelet that its driver does not need
record Device(
    ResourcePool.Id pool,
    String name,
    io.binnacle.views.resource.v1.Device spec,
    Reach reach,
    Map<String, ResourceList> counters,
    List<String> skippedOperations) {

  /// The nodes that can use a device.
  record Reach(boolean isAllNodes, String nodeName, NodeSelector selector, NodeMatcher matcher) {
    /// @param spec a slice's, or a device, which has the same fields for its nodes
    static Reach of(ResourceSliceSpec spec) {
      return new Reach(
          spec.allNodes().orElse(false),
          spec.nodeName().orElse(""),
          spec.nodeSelector(),
          NodeMatcher.of(spec.nodeSelector()));
    }

    boolean includes(ParsedNode node) {
      return isAllNodes || nodeName.equals(node.name()) || matcher.selects(node);
    }
  }

  /// @param counterScope the prefix that makes the names of counter sets unique in the pool
  static List<Device> allOf(ResourcePool.Id pool, ResourceSliceSpec slice, String counterScope) {
    Reach shared = Reach.of(slice);
    boolean isPerDevice = slice.perDeviceNodeSelection().orElse(false);
    List<Device> devices = new ArrayList<>();
    for (var spec : slice.devices()) {
      Map<String, ResourceList> counters = new HashMap<>();
      for (DeviceCounterConsumption consumed : spec.consumesCounters()) {
        counters.put(
            counterScope + consumed.counterSet(), ResourcePool.amounts(consumed.counters()));
      }
      Reach reach = isPerDevice ? Reach.of(ResourceSliceSpec.of(spec.json())) : shared;
      devices.add(
          new Device(
              pool,
              spec.name(),
              spec,
              reach,
              HashTables.copyOf(counters),
              slice.skipNodeOperations()));
    }
    return devices;
  }

  /// Returns the device with the taints of the rules that select it.
  Device taintedBy(List<DeviceTaintRule> rules) {
    var tainted = spec;
    for (DeviceTaintRule rule : rules) {
      if (DeviceTaintRules.selects(rule, pool.driver(), pool.name(), name)) {
        tainted = tainted.withTaints(tainted.taints().plus(rule.spec().taint()));
      }
    }
    return new Device(pool, name, tainted, reach, counters, skippedOperations);
  }

  /// Returns the device as the enabled features see it; empty if it needs a disabled one. A slice
  /// keeps the fields of a feature that was disabled after it was written.
  Optional<Device> limitedTo(KubernetesFeatures features) {
    boolean isPartition =
        !counters.isEmpty()
            || Stream.of("nodeName", "nodeSelector", "allNodes").anyMatch(spec.json()::has);
    if ((!skippedOperations.isEmpty()
            && !FeatureGate.DRA_OPTIONAL_NODE_OPERATIONS.isEnabledIn(features))
        || (isPartition && !FeatureGate.DRA_PARTITIONABLE_DEVICES.isEnabledIn(features))
        || (hasBindingConditions()
            && !FeatureGate.DRA_DEVICE_BINDING_CONDITIONS.isEnabledIn(features))) {
      return Optional.empty();
    }
    ObjectValue fields = spec.json();
    if (!FeatureGate.DRA_DEVICE_TAINTS.isEnabledIn(features)) {
      fields = fields.without("taints");
    }
    if (!FeatureGate.DRA_CONSUMABLE_CAPACITY.isEnabledIn(features)) {
      fields = fields.without("allowMultipleAllocations");
    }
    return Optional.of(
        new Device(
            pool,
            name,
            io.binnacle.views.resource.v1.Device.of(fields),
            reach,
            counters,
            skippedOperations));
  }

  /// Returns the name that identifies the device in the cluster.
  String id() {
    return pool + "/" + name;
  }

  boolean isSame(Device other) {
    return name.equals(other.name) && pool.equals(other.pool);
  }

  /// Whether several requests can share the device, each consuming a part of its capacity.
  boolean isShareable() {
    return spec.allowMultipleAllocations().orElse(false);
  }

  boolean hasBindingConditions() {
    return !spec.bindingConditions().isEmpty();
  }

  /// Whether an allocation of the device is valid on one node only.
  boolean bindsToNode() {
    return spec.bindsToNode().orElse(false) || !reach.nodeName().isEmpty();
  }

  /// Returns an attribute. A driver may omit its own domain from the names of attributes.
  Optional<DeviceAttribute> attribute(String qualifiedName) {
    String domain = pool.driver() + "/";
    return spec.attributes()
        .find(qualifiedName)
        .or(
            () ->
                qualifiedName.startsWith(domain)
                    ? spec.attributes().find(qualifiedName.substring(domain.length()))
                    : Optional.empty());
  }

  /// Returns the name under which the device lists a capacity, which a request may write with or
  /// without the driver's domain.
  String capacityName(String requested) {
    String domain = pool.driver() + "/";
    String other =
        requested.startsWith(domain) ? requested.substring(domain.length()) : domain + requested;
    return spec.capacity().containsKey(requested) ? requested : other;
  }

  /// Whether a kubelet can leave out the calls that drivers ask it to skip.
  static boolean skipsOperations(ParsedNode node) {
    return node.object()
        .status()
        .declaredFeatures()
        .contains(FeatureGate.DRA_OPTIONAL_NODE_OPERATIONS.gateName());
  }

  /// Returns the taints that prevent allocation.
  List<Taint> taints() {
    return spec.taints().stream()
        .map(DeviceTaint::json)
        .map(Taint::parse)
        .filter(
            taint ->
                taint.effect().equals(Taint.NO_SCHEDULE) || taint.effect().equals(Taint.NO_EXECUTE))
        .toList();
  }
}
