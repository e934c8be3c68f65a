package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.claim.DeviceTaintRules;
import io.binnacle.controllers.common.claim.PodDeviceClaim;
import io.binnacle.controllers.common.claim.ResourceClaims;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.DeviceCounter;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.Decision;
import io.binnacle.controllers.scheduler.framework.Filters;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.PostFilter;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.ContainerExtendedResourceRequest;
import io.binnacle.views.resource.v1.AllocationResult;
import io.binnacle.views.resource.v1.DeviceClass;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceSlice;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Keeps pods on nodes that have the devices for their ResourceClaims and extended resources, and
/// allocates these devices. Not thread-safe, as all plugins.
public final class DynamicResources implements SchedulingPlugin, PostFilter {
  /// The resources whose changes can make pods schedulable that wait for devices.
  public static final List<GroupVersionResource> RESOURCES =
      List.of(
          ResourceClaim.TYPE.resource(),
          ResourceSlice.TYPE.resource(),
          DeviceClass.TYPE.resource());

  private static final Duration FILTER_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration BINDING_TIMEOUT = Duration.ofMinutes(10);

  private final Shared shared;
  private final Duration filterTimeout;
  private final BindingConditions binding;

  /// What the plugins of all profiles have in common.
  private record Shared(
      DeviceInformers objects,
      DeviceSelectorEvaluator selectors,
      PendingAllocations pending,
      Clock clock,
      RandomGenerator random,
      KubernetesFeatures features) {
    KubernetesVersion version() {
      return features.version();
    }
  }

  private DynamicResources(Shared shared, ObjectValue arguments) {
    this.shared = shared;
    this.filterTimeout = duration(arguments, "filterTimeout").orElse(FILTER_TIMEOUT);
    this.binding =
        new BindingConditions(
            shared.clock(), duration(arguments, "bindingTimeout").orElse(BINDING_TIMEOUT));
  }

  public static DynamicResources of(PluginContext context) {
    KubernetesFeatures features = context.kubernetesFeatures();
    Shared shared =
        new Shared(
            DeviceInformers.of(
                TypedInformer.of(context, ResourceClaim.TYPE),
                TypedInformer.of(context, ResourceSlice.TYPE),
                TypedInformer.of(context, DeviceClass.TYPE),
                DeviceTaintRules.of(context),
                features),
            new DeviceSelectorEvaluator(context::deviceSelector, features.version()),
            new PendingAllocations(),
            context.clock(),
            context.random(),
            features);
    return new DynamicResources(shared, ObjectValue.empty());
  }

  /// Returns the plugin for a profile. It shares the reserved devices with this one.
  ///
  /// @param arguments the profile's `DynamicResourcesArgs`
  public DynamicResources withArguments(ObjectValue arguments) {
    return new DynamicResources(shared, arguments);
  }

  private static Optional<Duration> duration(ObjectValue arguments, String name) {
    return arguments.text(name).flatMap(GoDuration::parseNonNegative);
  }

  @Override
  public String name() {
    return "DynamicResources";
  }

  /// Whether a DeviceClass provides an extended resource.
  public boolean hasDeviceClass(String resource) {
    return shared.objects().classOf(resource).isPresent();
  }

  /// Returns a counter of the current devices, including those that are being allocated.
  public DeviceCounter deviceCounter() {
    return new DeviceClassCounter(shared.objects(), inventory(), shared.selectors());
  }

  private DeviceInventory inventory() {
    return new DeviceInventory(shared.objects(), shared.pending().all());
  }

  @Override
  public boolean gates(PodInfo pod) {
    return PodDevices.of(pod, shared.objects()).isEmpty();
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    Optional<PodDevices> needs = needs(pod, cluster);
    if (needs.isEmpty()) {
      return PreFilterResult.rejected("pod \"" + pod.key() + "\": ResourceClaim not created yet");
    }
    if (needs.get().isEmpty()) {
      return PreFilterResult.skip();
    }
    return needs.get().claims().stream()
        .flatMap(claim -> obstacle(claim, pod).stream())
        .findFirst()
        .map(PreFilterResult::rejected)
        .orElseGet(() -> PreFilterResult.filter(filter(needs.get())));
  }

  private Optional<PodDevices> needs(PodInfo pod, Cluster cluster) {
    return PodDevices.of(pod, shared.objects())
        .map(stored -> withSharedAllocations(stored, cluster));
  }

  /// Treats the claims as allocated that other pods of the pod's group are allocating.
  private PodDevices withSharedAllocations(PodDevices needs, Cluster cluster) {
    Optional<ObjectKey> group = cluster.groups().keyOf(needs.pod().uid());
    List<ResourceClaim> claims = new ArrayList<>();
    for (ResourceClaim claim : needs.claims()) {
      claims.add(
          shared
              .pending()
              .sharedIn(group, claim)
              .map(allocation -> claim.withStatus(status -> status.withAllocation(allocation)))
              .orElse(claim));
    }
    return new PodDevices(
        needs.pod(), List.copyOf(claims), needs.extendedResources(), needs.leftover());
  }

  /// Returns why a pod can use a claim on no node.
  private Optional<String> obstacle(ResourceClaim claim, PodInfo pod) {
    if (ResourceClaims.isAllocated(claim)) {
      boolean isFull =
          ResourceClaims.isFull(claim) && !ResourceClaims.isReservedFor(claim, pod.object());
      return isFull ? Optional.of("resourceclaim in use") : Optional.empty();
    }
    if (shared.pending().contains(claim.uid())) {
      return Optional.of("resource claim " + claim.key() + " is in the process of being allocated");
    }
    return DeviceRequest.allOf(claim, 0).stream()
        .flatMap(List::stream)
        .filter(request -> shared.objects().deviceClass(request.className()).isEmpty())
        .findFirst()
        .map(
            request ->
                "request %s: device class %s does not exist"
                    .formatted(request.name(), request.className()));
  }

  private DeviceFilter filter(PodDevices needs) {
    return new DeviceFilter(
        needs,
        inventory(),
        new DeviceMatcher(shared.objects(), shared.selectors()),
        binding,
        filterTimeout,
        shared.features());
  }

  @Override
  public Optional<NodeScorer> scorer(PodInfo pod, NodeSample nodes, Cluster cluster) {
    return needs(pod, cluster)
        .filter(
            needs ->
                needs.hasAlternatives()
                    && VersionChange.DRA_ALTERNATIVES_SCORED.isIn(shared.version()))
        .map(needs -> new FirstAvailableScorer(filter(needs)));
  }

  @Override
  public Optional<PreBind> reserve(PodInfo pod, NodeInfo node, Cluster cluster) {
    // The informers may have received changes since the node was chosen.
    PodDevices needs = PodDevices.of(pod, shared.objects()).orElseThrow(DynamicResources::outdated);
    if (needs.isEmpty()) {
      return Optional.empty();
    }
    DeviceFilter filter = filter(withSharedAllocations(needs, cluster));
    Instant now = shared.clock().instant();
    List<ResourceClaimPreBind.Claim> claims = new ArrayList<>();
    Optional<ObjectKey> group = cluster.groups().keyOf(pod.uid());
    Map<String, AllocationResult> pending = new HashMap<>();
    for (ResourceClaim claim : needs.claims()) {
      Optional<AllocationResult> ofGroup = shared.pending().sharedIn(group, claim);
      ofGroup.ifPresent(allocation -> pending.put(claim.uid(), allocation));
      if (ofGroup.isPresent() || ResourceClaims.isAllocated(claim)) {
        claims.add(new ResourceClaimPreBind.Claim(claim, ofGroup, List.of()));
      }
    }
    for (ClaimAllocation found :
        filter.allocate(node.node()).orElseThrow(DynamicResources::outdated)) {
      AllocationResult allocation =
          found.toResult(
              node.node(), filter.matcher()::classSpec, shared.random(), shared.version());
      if (FeatureGate.DRA_DEVICE_BINDING_CONDITIONS.isEnabledIn(shared.features())) {
        allocation = allocation.withAllocationTimestamp(now);
      }
      boolean exists = needs.claims().contains(found.claim());
      List<ContainerExtendedResourceRequest> mappings =
          exists ? List.of() : needs.extendedClaimOn(node.node()).orElseThrow().mappings();
      pending.putIfAbsent(exists ? found.claim().uid() : pod.uid(), allocation);
      claims.add(new ResourceClaimPreBind.Claim(found.claim(), Optional.of(allocation), mappings));
    }
    if (claims.isEmpty()) {
      return Optional.empty();
    }
    Runnable release = shared.pending().add(pending, pod.uid(), group);
    return Optional.of(
        new ResourceClaimPreBind(
            pod, node.name(), claims, shared.objects().claims(), binding, release));
  }

  private static SchedulingException outdated() {
    return new SchedulingException(
        "running Reserve plugin \"DynamicResources\": claim allocation not found for node");
  }

  @Override
  public Result postFilter(PodInfo pod, Decision.Unschedulable failure, Cluster cluster) {
    for (Filters.Named named : failure.filters().filters()) {
      if (named.filter() instanceof DeviceFilter filter) {
        return free(filter, failure, cluster);
      }
    }
    return nothingToFree("no new claims to deallocate");
  }

  /// kube-scheduler reports this even for a group without ResourceClaims.
  @Override
  public Optional<String> groupMessage() {
    return Optional.of("deallocation and deletion of ResourceClaims completed");
  }

  private Result free(DeviceFilter filter, Decision.Unschedulable failure, Cluster cluster) {
    Optional<ResourceClaim> misplaced =
        filter
            .claimToDeallocate(failure.diagnosis(), cluster)
            // A group's pending allocation makes a claim look allocated.
            .filter(
                claim ->
                    shared
                        .objects()
                        .claims()
                        .get(claim.key())
                        .filter(ResourceClaims::isAllocated)
                        .isPresent());
    if (misplaced.isPresent()) {
      return new Result.Frees(
          "deallocation of ResourceClaim completed",
          client -> new ResourceClaimWriter(client).deallocate(misplaced.get()));
    }
    Optional<ResourceClaim> leftover = filter.needs().leftover();
    if (leftover.isPresent()) {
      return new Result.Frees(
          "deletion of ResourceClaim completed",
          client -> new ResourceClaimWriter(client).delete(leftover.get()));
    }
    return nothingToFree("still not schedulable");
  }

  /// @param message what kube-scheduler reports until 1.36
  private Result nothingToFree(String message) {
    return new Result.Fails(
        VersionChange.DRA_SILENT_POST_FILTER.isIn(shared.version()) ? "" : message,
        /* endsNomination= */ false);
  }

  @Override
  public List<GroupVersionResource> watchedResources() {
    return shared.objects().taintRules().areServed()
        ? List.of(DeviceTaintRule.TYPE.resource())
        : List.of();
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode changed ->
          changed.after().isPresent()
              && (changed.changesLabels() || changed.changes(ParsedNode::allocatable));
      case ClusterChange.OfPod changed -> changed.isOf(pod);
      case ClusterChange.OfObject(var resource, var before, var after) ->
          resource.equals(ResourceClaim.TYPE.resource())
              ? mayHelp(pod, before.map(ResourceClaim::of), after.map(ResourceClaim::of))
              : RESOURCES.contains(resource)
                  || (resource.equals(DeviceTaintRule.TYPE.resource())
                      && mayUntaint(before, after));
    };
  }

  /// Whether a DeviceTaintRule was deleted or got another `spec`.
  private static boolean mayUntaint(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return before.isPresent()
        && !before
            .flatMap(rule -> rule.get("spec"))
            .equals(after.flatMap(rule -> rule.get("spec")));
  }

  /// Whether the change of a claim frees devices, or concerns a claim of the pod.
  private static boolean mayHelp(
      PodInfo pod, Optional<ResourceClaim> before, Optional<ResourceClaim> after) {
    ResourceClaim claim = after.or(() -> before).orElseThrow();
    boolean freesDevices =
        before.filter(ResourceClaims::isAllocated).isPresent()
            && !before.map(ResourceClaims::results).equals(after.map(ResourceClaims::results));
    return freesDevices
        || PodDeviceClaim.keysOf(pod.object()).contains(claim.key())
        || (after.isEmpty() && claim.isControlledBy(pod.object()));
  }
}
