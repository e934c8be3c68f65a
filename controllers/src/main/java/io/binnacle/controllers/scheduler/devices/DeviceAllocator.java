package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Node;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Allocates devices of a node to a ResourceClaim: for each request the first ones that are free.
///
/// @param devices the devices by the names of their nodes; those of several nodes by an empty name
/// @param classes the informer of the DeviceClasses
record DeviceAllocator(
    Map<String, List<Device>> devices, Informer classes, DeviceSelectorEvaluator selectors) {

  /// @param slices all ResourceSlices
  static DeviceAllocator of(
      List<ObjectValue> slices, Informer classes, DeviceSelectorEvaluator selectors) {
    return new DeviceAllocator(
        Device.of(slices).stream().collect(Collectors.groupingBy(Device::nodeName)),
        classes,
        selectors);
  }

  /// Returns the `allocation` of a claim; empty if the node lacks devices for it.
  ///
  /// @param taken the devices that are allocated; the devices of this claim are added
  Optional<ObjectValue> allocate(ObjectValue claim, Node node, Set<Device.Id> taken) {
    if (!claim.objects("spec", "devices", "constraints").isEmpty()) {
      return Optional.empty();
    }
    Map<Device.Id, Device> chosen = new LinkedHashMap<>();
    List<Value> results = new ArrayList<>();
    List<Value> configurations = new ArrayList<>();
    for (ObjectValue request : claim.objects("spec", "devices", "requests")) {
      boolean isSatisfied = false;
      for (DeviceRequest alternative : DeviceRequest.alternatives(request, classes)) {
        List<Device> found = find(ObjectMeta.key(claim), alternative, node, taken, chosen.keySet());
        if (!found.isEmpty()) {
          for (Device device : found) {
            chosen.put(device.id(), device);
            results.add(result(alternative.name(), device.id()));
          }
          addConfigurations(alternative, configurations);
          isSatisfied = true;
          break;
        }
      }
      if (!isSatisfied) {
        return Optional.empty();
      }
    }
    taken.addAll(chosen.keySet());
    for (ObjectValue configuration : claim.objects("spec", "devices", "config")) {
      configurations.add(configuration.with("source", Value.of("FromClaim")));
    }
    ObjectValue.Builder allocated = ObjectValue.builder().put("results", new ListValue(results));
    if (!configurations.isEmpty()) {
      allocated.put("config", new ListValue(configurations));
    }
    ObjectValue.Builder allocation = ObjectValue.builder().put("devices", allocated.build());
    ObjectValue term = nodesOf(chosen.values(), node);
    if (!term.isEmpty()) {
      allocation.put(
          "nodeSelector", ObjectValue.of("nodeSelectorTerms", new ListValue(List.of(term))));
    }
    return Optional.of(allocation.build());
  }

  /// Returns the devices for a request; an empty list if there are not enough.
  private List<Device> find(
      ObjectKey claim,
      DeviceRequest request,
      Node node,
      Set<Device.Id> taken,
      Set<Device.Id> chosen) {
    Stream<Device> reachable =
        Stream.of(node.name(), "")
            .flatMap(name -> devices.getOrDefault(name, List.of()).stream())
            .filter(device -> device.isReachableFrom(node));
    Predicate<Device> isFree =
        device -> !taken.contains(device.id()) && !chosen.contains(device.id());
    Predicate<Device> isSelected = device -> request.selects(device, claim, selectors);
    if (request.count().isEmpty()) {
      List<Device> all = reachable.filter(isSelected).toList();
      return all.stream().allMatch(isFree) ? all : List.of();
    }
    // Selectors can fail, so they see no more devices than kube-scheduler shows them.
    long count = request.count().get();
    List<Device> found = reachable.filter(isFree).filter(isSelected).limit(count).toList();
    return found.size() < count ? List.of() : found;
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
    for (ObjectValue configuration : request.deviceClass().objects("spec", "config")) {
      configurations.add(
          configuration
              .with("source", Value.of("FromClass"))
              .with("requests", new ListValue(List.of(Value.of(request.name())))));
    }
  }

  /// Returns the term that selects the nodes which can reach all of the devices; an empty one if
  /// every node can.
  private static ObjectValue nodesOf(Collection<Device> devices, Node node) {
    if (devices.stream().anyMatch(device -> !device.nodeName().isEmpty())) {
      return only(node);
    }
    ObjectValue.Builder term = ObjectValue.builder();
    for (String sort : List.of("matchExpressions", "matchFields")) {
      List<Value> requirements =
          devices.stream()
              .flatMap(device -> device.nodeRequirements(sort).stream())
              .distinct()
              .toList();
      if (!requirements.isEmpty()) {
        term.put(sort, new ListValue(requirements));
      }
    }
    return term.build();
  }

  private static ObjectValue only(Node node) {
    ObjectValue field =
        ObjectValue.builder()
            .put("key", "metadata.name")
            .put("operator", "In")
            .put("values", new ListValue(List.of(Value.of(node.name()))))
            .build();
    return ObjectValue.of("matchFields", new ListValue(List.of(field)));
  }
}
