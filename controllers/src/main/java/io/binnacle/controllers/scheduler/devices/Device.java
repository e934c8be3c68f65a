package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.pod.Taint;
import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.pod.NodeSelector;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A device of a ResourceSlice.
///
/// @param slice the `spec` of the ResourceSlice
/// @param device the device itself
record Device(Id id, ObjectValue slice, ObjectValue device) {

  /// What identifies a device in the cluster.
  record Id(String driver, String pool, String name) {
    /// Parses a result of an allocation.
    static Id of(ObjectValue result) {
      return new Id(
          result.text("driver").orElse(""),
          result.text("pool").orElse(""),
          result.text("device").orElse(""));
    }
  }

  private record Pool(String driver, String name) {
    static Pool of(ObjectValue slice) {
      return new Pool(slice.text("driver").orElse(""), slice.text("pool", "name").orElse(""));
    }
  }

  /// Returns the devices of the newest generation of each pool. Leaves out devices with
  /// `bindingConditions` or `consumesCounters`, which are not supported.
  static List<Device> of(List<ObjectValue> slices) {
    Map<Pool, Long> generations = new HashMap<>();
    List<ObjectValue> specs =
        slices.stream().flatMap(slice -> slice.object("spec").stream()).toList();
    specs.forEach(spec -> generations.merge(Pool.of(spec), generation(spec), Math::max));
    List<ObjectValue> newest =
        specs.stream()
            .filter(spec -> generation(spec) == generations.getOrDefault(Pool.of(spec), 0L))
            .toList();
    Map<Pool, Long> sizes =
        newest.stream().collect(Collectors.groupingBy(Pool::of, Collectors.counting()));
    List<Device> devices = new ArrayList<>();
    for (ObjectValue spec : newest) {
      Pool pool = Pool.of(spec);
      long expected = spec.integer("pool", "resourceSliceCount").orElse(1L);
      if (sizes.getOrDefault(pool, 0L) < expected) {
        continue; // Its driver is still writing the other slices.
      }
      for (ObjectValue device : spec.objects("devices")) {
        if (isSupported(device)) {
          devices.add(
              new Device(
                  new Id(pool.driver(), pool.name(), device.text("name").orElse("")),
                  spec,
                  device));
        }
      }
    }
    return devices;
  }

  private static boolean isSupported(ObjectValue device) {
    return device.items("consumesCounters").isEmpty()
        && device.items("bindingConditions").isEmpty();
  }

  private static long generation(ObjectValue spec) {
    return spec.integer("pool", "generation").orElse(0L);
  }

  /// Returns the object with the fields that say which nodes can reach the device.
  private ObjectValue topology() {
    return slice.flag("perDeviceNodeSelection") ? device : slice;
  }

  /// Returns the only node that has the device; empty if several can reach it.
  String nodeName() {
    return topology().text("nodeName").orElse("");
  }

  /// Returns the requirements of the selector of the nodes that can reach the device.
  ///
  /// @param sort `matchFields` or `matchExpressions`
  List<Value> nodeRequirements(String sort) {
    return topology().objects("nodeSelector", "nodeSelectorTerms").stream()
        .flatMap(term -> term.items(sort).stream())
        .toList();
  }

  boolean isReachableFrom(Node node) {
    return topology().flag("allNodes")
        || nodeName().equals(node.name())
        || topology()
            .object("nodeSelector")
            .map(NodeSelector::of)
            .filter(selector -> selector.selects(node))
            .isPresent();
  }

  List<Taint> taints() {
    return device.objects("taints").stream()
        .map(Taint::parse)
        .filter(
            taint ->
                taint.effect().equals(Taint.NO_SCHEDULE) || taint.effect().equals(Taint.NO_EXECUTE))
        .toList();
  }
}
