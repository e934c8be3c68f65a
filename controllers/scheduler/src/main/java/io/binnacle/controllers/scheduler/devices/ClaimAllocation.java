package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.pod.Node;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// The devices that the allocator has chosen for a ResourceClaim.
record ClaimAllocation(ObjectValue claim, List<ChosenDevice> choices) {

  /// Returns the requests or subrequests that got devices, in the order of the claim.
  private List<DeviceRequest> requests() {
    return choices.stream().map(ChosenDevice::request).distinct().toList();
  }

  /// Returns a score that is higher the earlier the chosen entries of `firstAvailable` are.
  long score() {
    return requests().stream().mapToLong(DeviceRequest::preference).sum();
  }

  /// Returns the claim's `status.allocation`.
  ///
  /// @param classSpecs returns the `spec` of the DeviceClass of a request
  ObjectValue toValue(
      Node node, Function<DeviceRequest, ObjectValue> classSpecs, RandomGenerator random) {
    ObjectValue.Builder devices = ObjectValue.builder();
    putUnlessEmpty(
        devices, "results", choices.stream().map(choice -> choice.toResult(random)).toList());
    putUnlessEmpty(devices, "config", configurations(classSpecs));
    ObjectValue allocation = ObjectValue.of("devices", devices.build());
    ObjectValue term = nodeSelectorTerm(node);
    return term.isEmpty()
        ? allocation
        : allocation.withAt(ListValue.of(term), "nodeSelector", "nodeSelectorTerms");
  }

  private List<ObjectValue> configurations(Function<DeviceRequest, ObjectValue> classSpecs) {
    List<DeviceRequest> requests = requests();
    Map<String, List<DeviceRequest>> byClass =
        requests.stream()
            .collect(
                Collectors.groupingBy(
                    DeviceRequest::className, LinkedHashMap::new, Collectors.toList()));
    List<ObjectValue> configurations = new ArrayList<>();
    for (List<DeviceRequest> users : byClass.values()) {
      Value names =
          new ListValue(users.stream().<Value>map(user -> Value.of(user.name())).toList());
      for (ObjectValue config : classSpecs.apply(users.getFirst()).objects("config")) {
        configurations.add(config.with("source", Value.of("FromClass")).with("requests", names));
      }
    }
    for (ObjectValue config : claim.objects("spec", "devices", "config")) {
      // kube-scheduler repeats an entry for each request that it lists, and drivers see that.
      int copies =
          config.items("requests").isEmpty()
              ? 1
              : (int) requests.stream().filter(request -> request.uses(config)).count();
      configurations.addAll(
          Collections.nCopies(copies, config.with("source", Value.of("FromClaim"))));
    }
    return configurations;
  }

  /// Returns the term that selects the nodes which can use all of the devices; an empty one if
  /// every node can.
  private ObjectValue nodeSelectorTerm(Node node) {
    if (choices.stream().anyMatch(choice -> choice.device().bindsToNode())) {
      ObjectValue name =
          ObjectValue.builder()
              .put("key", "metadata.name")
              .put("operator", "In")
              .put("values", ListValue.of(Value.of(node.name())))
              .build();
      return ObjectValue.of("matchFields", ListValue.of(name));
    }
    ObjectValue.Builder combined = ObjectValue.builder();
    for (String field : List.of("matchExpressions", "matchFields")) {
      putUnlessEmpty(
          combined,
          field,
          choices.stream()
              .map(choice -> choice.device().reach().fields())
              .flatMap(fields -> fields.objects("nodeSelector", "nodeSelectorTerms").stream())
              .flatMap(term -> term.objects(field).stream())
              .distinct()
              .toList());
    }
    return combined.build();
  }

  private static void putUnlessEmpty(
      ObjectValue.Builder object, String field, List<ObjectValue> items) {
    if (!items.isEmpty()) {
      object.put(field, new ListValue(List.copyOf(items)));
    }
  }
}
