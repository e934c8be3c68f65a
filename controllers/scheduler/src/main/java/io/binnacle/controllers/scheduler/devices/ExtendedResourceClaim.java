package io.binnacle.controllers.scheduler.devices;

import io.binnacle.kinds.pod.Pods;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerExtendedResourceRequest;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
import io.binnacle.views.resource.v1.ExactDeviceRequest;
import io.binnacle.views.resource.v1.ResourceClaim;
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
record ExtendedResourceClaim(ResourceClaim claim, List<ContainerExtendedResourceRequest> mappings) {
  private static final String ANNOTATION = "resource.kubernetes.io/extended-resource-claim";

  /// What one container needs of one resource.
  ///
  /// @param index the position among the init containers, followed by the other containers
  /// @param isLongLived false for init containers other than sidecars
  /// @param request the name of a request for this container
  private record Need(
      int index, String container, boolean isLongLived, String request, long count) {}

  /// Returns the uid of the pod for whose extended resources a claim was created.
  static Optional<String> podUidOf(ResourceClaim claim) {
    return claim
        .annotation(ANNOTATION)
        .filter("true"::equals)
        .flatMap(_ -> claim.controllerRef())
        .map(OwnerReference::uid);
  }

  /// @param classes the names of DeviceClasses, by the resources that they provide
  static ExtendedResourceClaim of(Pod pod, Map<String, String> classes) {
    SortedMap<String, ExactDeviceRequest> requests = new TreeMap<>();
    List<ContainerExtendedResourceRequest> mappings = new ArrayList<>();
    for (Map.Entry<String, String> entry : new TreeMap<>(classes).entrySet()) {
      plan(needs(pod, entry.getKey()), entry.getKey(), mappings)
          .forEach((name, count) -> requests.put(name, exactly(entry.getValue(), count)));
    }
    var named =
        requests.entrySet().stream()
            .map(
                request ->
                    new io.binnacle.views.resource.v1.DeviceRequest()
                        .withName(request.getKey())
                        .withExactly(request.getValue()))
            .toList();
    OwnerReference owner = pod.asControllerRef().withBlockOwnerDeletion(Optional.empty());
    ResourceClaim claim =
        new ResourceClaim()
            .withName("<extended-resources>")
            .withNamespace(pod.namespace())
            .withAnnotation(ANNOTATION, "true")
            .withMetadata(
                meta ->
                    meta.withGenerateName(pod.name() + "-extended-resources-")
                        .withOwnerReferences(List.of(owner)))
            .withSpec(spec -> spec.withDevices(devices -> devices.withRequests(named)));
    return new ExtendedResourceClaim(claim, List.copyOf(mappings));
  }

  private static List<Need> needs(Pod pod, String resource) {
    List<Container> containers = new ArrayList<>(pod.spec().initContainers());
    int initContainers = containers.size();
    containers.addAll(pod.spec().containers());
    List<Need> needs = new ArrayList<>();
    for (int i = 0; i < containers.size(); i++) {
      Container container = containers.get(i);
      ResourceList requested = ResourceList.of(container.resources().requests());
      long count = requested.quantity(resource).amount().longValue();
      if (count > 0) {
        int position = requested.byName().headMap(resource).size();
        needs.add(
            new Need(
                i,
                container.name(),
                i >= initContainers || Pods.isSidecar(container),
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
  private static Map<String, Long> plan(
      List<Need> needs, String resource, List<ContainerExtendedResourceRequest> mappings) {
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

  private static ContainerExtendedResourceRequest mapping(
      Need need, String resource, String request) {
    return new ContainerExtendedResourceRequest()
        .withContainerName(need.container())
        .withResourceName(resource)
        .withRequestName(request);
  }

  private static ExactDeviceRequest exactly(String className, long count) {
    return new ExactDeviceRequest()
        .withDeviceClassName(className)
        .withAllocationMode("ExactCount")
        .withCount(count);
  }
}
