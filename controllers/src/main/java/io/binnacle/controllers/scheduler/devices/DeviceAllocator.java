package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.scheduler.cluster.Node;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Allocates devices of a node to a ResourceClaim: for each request the first ones that are free.
///
/// @param devices the devices by the names of their nodes; those of several nodes by an empty name
/// @param classes the informer of the DeviceClasses
record DeviceAllocator(Map<String, List<Device>> devices, Informer classes) {

  /// @param slices all ResourceSlices
  static DeviceAllocator of(List<ObjectValue> slices, Informer classes) {
    return new DeviceAllocator(
        Device.of(slices).stream().collect(Collectors.groupingBy(Device::nodeName)), classes);
  }

  /// Returns the `allocation` of a claim; empty if the node lacks devices for it.
  ///
  /// @param taken the devices that are allocated; the devices of this claim are added
  Optional<ObjectValue> allocate(ObjectValue claim, Node node, Set<Device.Id> taken) {
    if (!FieldValues.objects(claim, "spec", "devices", "constraints").isEmpty()) {
      return Optional.empty();
    }
    Set<Device.Id> chosen = new HashSet<>();
    List<Value> results = new ArrayList<>();
    List<Value> configurations = new ArrayList<>();
    for (ObjectValue request : FieldValues.objects(claim, "spec", "devices", "requests")) {
      boolean isSatisfied = false;
      for (DeviceRequest alternative : DeviceRequest.alternatives(request, classes)) {
        List<Device.Id> found = find(alternative, node, taken, chosen);
        if (!found.isEmpty()) {
          chosen.addAll(found);
          found.forEach(id -> results.add(result(alternative.name(), id)));
          addConfigurations(alternative, configurations);
          isSatisfied = true;
          break;
        }
      }
      if (!isSatisfied) {
        return Optional.empty();
      }
    }
    taken.addAll(chosen);
    for (ObjectValue configuration : FieldValues.objects(claim, "spec", "devices", "config")) {
      configurations.add(configuration.with("source", Value.of("FromClaim")));
    }
    ObjectValue.Builder allocated = ObjectValue.builder().put("results", new ListValue(results));
    if (!configurations.isEmpty()) {
      allocated.put("config", new ListValue(configurations));
    }
    return Optional.of(
        ObjectValue.builder()
            .put("devices", allocated.build())
            .put("nodeSelector", selectorOf(node))
            .build());
  }

  /// Returns the devices for a request; an empty list if there are not enough.
  private List<Device.Id> find(
      DeviceRequest request, Node node, Set<Device.Id> taken, Set<Device.Id> chosen) {
    List<Device.Id> suitable =
        Stream.of(node.name(), "")
            .flatMap(name -> devices.getOrDefault(name, List.of()).stream())
            .filter(device -> device.isReachableFrom(node) && request.selects(device))
            .map(Device::id)
            .toList();
    List<Device.Id> free =
        suitable.stream().filter(id -> !taken.contains(id) && !chosen.contains(id)).toList();
    long needed = request.count().orElse((long) suitable.size());
    return free.size() < needed ? List.of() : free.subList(0, (int) needed);
  }

  private static ObjectValue result(String request, Device.Id id) {
    return ObjectValue.builder()
        .put("request", request)
        .put("driver", id.driver())
        .put("pool", id.pool())
        .put("device", id.name())
        .build();
  }

  private static void addConfigurations(DeviceRequest request, List<Value> configurations) {
    for (ObjectValue configuration : FieldValues.objects(request.deviceClass(), "spec", "config")) {
      configurations.add(
          configuration
              .with("source", Value.of("FromClass"))
              .with("requests", new ListValue(List.of(Value.of(request.name())))));
    }
  }

  private static ObjectValue selectorOf(Node node) {
    ObjectValue field =
        ObjectValue.builder()
            .put("key", "metadata.name")
            .put("operator", "In")
            .put("values", new ListValue(List.of(Value.of(node.name()))))
            .build();
    ObjectValue term = ObjectValue.of("matchFields", new ListValue(List.of(field)));
    return ObjectValue.of("nodeSelectorTerms", new ListValue(List.of(term)));
  }
}
