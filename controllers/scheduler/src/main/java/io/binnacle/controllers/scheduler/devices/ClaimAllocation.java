package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.core.v1.NodeSelectorRequirement;
import io.binnacle.views.core.v1.NodeSelectorTerm;
import io.binnacle.views.resource.v1.AllocationResult;
import io.binnacle.views.resource.v1.DeviceAllocationConfiguration;
import io.binnacle.views.resource.v1.DeviceAllocationResult;
import io.binnacle.views.resource.v1.DeviceClaimConfiguration;
import io.binnacle.views.resource.v1.DeviceClassConfiguration;
import io.binnacle.views.resource.v1.DeviceClassSpec;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// The devices that the allocator has chosen for a ResourceClaim.
record ClaimAllocation(ResourceClaim claim, List<ChosenDevice> choices) {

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
  AllocationResult toResult(
      ParsedNode node,
      Function<DeviceRequest, DeviceClassSpec> classSpecs,
      RandomGenerator random,
      KubernetesVersion version) {
    AllocationResult allocation =
        new AllocationResult()
            .withDevices(
                new DeviceAllocationResult()
                    .withResults(choices.stream().map(choice -> choice.toResult(random)).toList())
                    .withConfig(configurations(classSpecs, version)));
    NodeSelectorTerm term = nodeSelectorTerm(node);
    return term.json().isEmpty()
        ? allocation
        : allocation.withNodeSelector(selector -> selector.withNodeSelectorTerms(List.of(term)));
  }

  private List<DeviceAllocationConfiguration> configurations(
      Function<DeviceRequest, DeviceClassSpec> classSpecs, KubernetesVersion version) {
    boolean isCompact = VersionChange.DRA_COMPACT_CONFIGURATIONS.isIn(version);
    List<DeviceRequest> requests = requests();
    Map<String, List<DeviceRequest>> byClass =
        requests.stream()
            .collect(
                Collectors.groupingBy(
                    DeviceRequest::className, LinkedHashMap::new, Collectors.toList()));
    List<DeviceAllocationConfiguration> configurations = new ArrayList<>();
    for (List<DeviceRequest> users : byClass.values()) {
      List<String> names = users.stream().map(DeviceRequest::name).toList();
      for (DeviceClassConfiguration config : classSpecs.apply(users.getFirst()).config()) {
        configurations.add(
            DeviceAllocationConfiguration.of(config.json())
                .withSource("FromClass")
                .withRequests(names));
      }
    }
    for (DeviceClaimConfiguration config : claim.spec().devices().config()) {
      // Until 1.36, kube-scheduler repeats an entry for each request that it lists, and drivers see
      // that.
      int copies =
          config.requests().isEmpty()
              ? 1
              : (int) requests.stream().filter(request -> request.isIn(config.requests())).count();
      configurations.addAll(
          Collections.nCopies(
              isCompact ? Math.min(copies, 1) : copies,
              DeviceAllocationConfiguration.of(config.json()).withSource("FromClaim")));
    }
    return isCompact
        ? configurations.stream().map(config -> withoutRequestsIfAll(config, requests)).toList()
        : configurations;
  }

  /// An entry without `requests` applies to all of them.
  private static DeviceAllocationConfiguration withoutRequestsIfAll(
      DeviceAllocationConfiguration config, List<DeviceRequest> requests) {
    return requests.stream().allMatch(request -> request.isIn(config.requests()))
        ? DeviceAllocationConfiguration.of(config.json().without("requests"))
        : config;
  }

  /// Returns the term that selects the nodes which can use all of the devices; an empty one if
  /// every node can.
  private NodeSelectorTerm nodeSelectorTerm(ParsedNode node) {
    if (choices.stream().anyMatch(choice -> choice.device().bindsToNode())) {
      var name =
          new NodeSelectorRequirement()
              .withKey("metadata.name")
              .withOperator("In")
              .withValues(List.of(node.name()));
      return new NodeSelectorTerm().withMatchFields(List.of(name));
    }
    return new NodeSelectorTerm()
        .withMatchExpressions(requirements(NodeSelectorTerm::matchExpressions))
        .withMatchFields(requirements(NodeSelectorTerm::matchFields));
  }

  private List<NodeSelectorRequirement> requirements(
      Function<NodeSelectorTerm, List<NodeSelectorRequirement>> field) {
    return choices.stream()
        .flatMap(choice -> choice.device().reach().selector().nodeSelectorTerms().stream())
        .flatMap(term -> field.apply(term).stream())
        .distinct()
        .toList();
  }
}
