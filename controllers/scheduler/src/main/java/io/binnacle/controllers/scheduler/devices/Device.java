package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.pod.NodeSelector;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A device of a ResourceSlice.
///
/// @param spec the entry in the slice's `devices`
/// @param counters what the device consumes while it is allocated, by counter set
record Device(
    ResourcePool.Id pool,
    String name,
    ObjectValue spec,
    Reach reach,
    Map<String, ResourceList> counters) {

  /// The nodes that can use a device.
  ///
  /// @param fields the slice or device that has `nodeName`, `allNodes` or `nodeSelector`
  record Reach(ObjectValue fields, Optional<NodeSelector> selector) {
    static Reach of(ObjectValue fields) {
      return new Reach(fields, fields.object("nodeSelector").map(NodeSelector::of));
    }

    boolean includes(Node node) {
      return fields.flag("allNodes")
          || fields.hasTextAt(node.name(), "nodeName")
          || selector.filter(present -> present.selects(node)).isPresent();
    }
  }

  /// @param slice the `spec` of a ResourceSlice
  static List<Device> allOf(ResourcePool.Id pool, ObjectValue slice) {
    Reach shared = Reach.of(slice);
    return slice.objects("devices").stream()
        .map(
            spec ->
                new Device(
                    pool,
                    spec.text("name").orElse(""),
                    spec,
                    slice.flag("perDeviceNodeSelection") ? Reach.of(spec) : shared,
                    countersOf(spec)))
        .toList();
  }

  private static Map<String, ResourceList> countersOf(ObjectValue spec) {
    Map<String, ResourceList> counters = new HashMap<>();
    for (ObjectValue consumption : spec.objects("consumesCounters")) {
      counters.put(consumption.text("counterSet").orElse(""), ResourcePool.counters(consumption));
    }
    return Map.copyOf(counters);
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
    return spec.flag("allowMultipleAllocations");
  }

  boolean hasBindingConditions() {
    return !spec.items("bindingConditions").isEmpty();
  }

  /// Whether an allocation of the device is valid on one node only.
  boolean bindsToNode() {
    return spec.flag("bindsToNode") || !reach.fields().text("nodeName").orElse("").isEmpty();
  }

  /// Returns an attribute. A driver may omit its own domain from the names of attributes.
  Optional<Value> attribute(String qualifiedName) {
    String domain = pool.driver() + "/";
    return spec.at("attributes", qualifiedName)
        .or(
            () ->
                qualifiedName.startsWith(domain)
                    ? spec.at("attributes", qualifiedName.substring(domain.length()))
                    : Optional.empty());
  }

  /// Returns the taints that prevent allocation.
  List<Taint> taints() {
    return spec.objects("taints").stream()
        .map(Taint::parse)
        .filter(
            taint ->
                taint.effect().equals(Taint.NO_SCHEDULE) || taint.effect().equals(Taint.NO_EXECUTE))
        .toList();
  }
}
