package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The ResourceClaim that the scheduler creates for the extended resources of a pod that
/// DeviceClasses provide.
///
/// @param claim the claim, under a placeholder name until it is created
/// @param mappings the `requestMappings` for the pod's status: which container uses which request
record ExtendedResourceClaim(ObjectValue claim, List<Value> mappings) {
  private static final String ANNOTATION = "resource.kubernetes.io/extended-resource-claim";

  /// What one container needs of one resource.
  ///
  /// @param index the position among the init containers, followed by the other containers
  /// @param isLongLived false for init containers other than sidecars
  /// @param request the name of a request for this container
  private record Need(
      int index, String container, boolean isLongLived, String request, long count) {}

  /// Returns the uid of the pod for whose extended resources a claim was created.
  static Optional<String> podUidOf(ObjectValue claim) {
    return ObjectMeta.annotation(claim, ANNOTATION)
        .filter("true"::equals)
        .flatMap(_ -> OwnerReference.controllerOf(claim))
        .map(OwnerReference::uid);
  }

  /// @param classes the names of DeviceClasses, by the resources that they provide
  static ExtendedResourceClaim of(ObjectValue pod, Map<String, String> classes) {
    SortedMap<String, Value> requests = new TreeMap<>();
    List<Value> mappings = new ArrayList<>();
    for (Map.Entry<String, String> entry : new TreeMap<>(classes).entrySet()) {
      plan(needs(pod, entry.getKey()), entry.getKey(), mappings)
          .forEach((name, count) -> requests.put(name, request(name, entry.getValue(), count)));
    }
    ObjectValue metadata =
        ObjectValue.builder()
            .put("name", "<extended-resources>")
            .put("namespace", ObjectMeta.namespace(pod))
            .put("generateName", ObjectMeta.name(pod) + "-extended-resources-")
            .put("annotations", ObjectValue.of(ANNOTATION, Value.of("true")))
            .put(
                "ownerReferences",
                ListValue.of(OwnerReference.nonBlockingController(Pods.KIND, pod)))
            .build();
    ObjectValue claim =
        ObjectValue.builder()
            .put("apiVersion", DynamicResources.CLAIMS.apiVersion())
            .put("kind", "ResourceClaim")
            .put("metadata", metadata)
            .build()
            .withAt(new ListValue(List.copyOf(requests.values())), "spec", "devices", "requests");
    return new ExtendedResourceClaim(claim, List.copyOf(mappings));
  }

  private static List<Need> needs(ObjectValue pod, String resource) {
    List<ObjectValue> containers = new ArrayList<>(pod.objects("spec", "initContainers"));
    int initContainers = containers.size();
    containers.addAll(pod.objects("spec", "containers"));
    List<Need> needs = new ArrayList<>();
    for (int i = 0; i < containers.size(); i++) {
      ObjectValue container = containers.get(i);
      ResourceList requested = ResourceList.at(container, "resources", "requests");
      long count = requested.quantity(resource).amount().longValue();
      if (count > 0) {
        int position = requested.byName().headMap(resource).size();
        needs.add(
            new Need(
                i,
                container.text("name").orElse(""),
                i >= initContainers || container.hasTextAt("Always", "restartPolicy"),
                "container-" + i + "-request-" + position,
                count));
      }
    }
    return needs;
  }

  /// Returns the device counts for one resource by request name, and adds the mappings.
  ///
  /// An init container borrows the devices of containers that start after it. Init containers that
  /// need more share one further request, since they run one at a time.
  private static Map<String, Long> plan(List<Need> needs, String resource, List<Value> mappings) {
    Map<String, Long> counts = new HashMap<>();
    List<Need> longLived = needs.stream().filter(Need::isLongLived).toList();
    List<Need> shortLived = needs.stream().filter(need -> !need.isLongLived()).toList();
    for (Need need : longLived) {
      counts.put(need.request(), need.count());
      mappings.add(mapping(need, resource, need.request()));
    }
    Optional<Need> neediest =
        shortLived.stream()
            .filter(need -> shortfall(need, longLived) > 0)
            .max(
                Comparator.comparingLong((Need need) -> shortfall(need, longLived))
                    .thenComparing(Need::index, Comparator.reverseOrder()));
    neediest.ifPresent(need -> counts.put(need.request(), shortfall(need, longLived)));
    for (Need need : shortLived) {
      long missing = need.count();
      for (Need lender : longLived) {
        if (lender.index() > need.index() && missing > 0) {
          mappings.add(mapping(need, resource, lender.request()));
          missing -= lender.count();
        }
      }
      if (missing > 0) {
        mappings.add(mapping(need, resource, neediest.orElseThrow().request()));
      }
    }
    return counts;
  }

  private static long shortfall(Need need, List<Need> longLived) {
    return need.count()
        - longLived.stream()
            .filter(lender -> lender.index() > need.index())
            .mapToLong(Need::count)
            .sum();
  }

  private static Value mapping(Need need, String resource, String request) {
    return ObjectValue.builder()
        .put("containerName", need.container())
        .put("resourceName", resource)
        .put("requestName", request)
        .build();
  }

  private static Value request(String name, String className, long count) {
    ObjectValue exactly =
        ObjectValue.builder()
            .put("deviceClassName", className)
            .put("allocationMode", "ExactCount")
            .put("count", count)
            .build();
    return ObjectValue.builder().put("name", name).put("exactly", exactly).build();
  }
}
