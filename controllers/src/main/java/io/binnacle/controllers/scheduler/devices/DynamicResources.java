package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.pod.NodeSelector;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.Decision;
import io.binnacle.controllers.scheduler.framework.PostFilter;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Keeps pods on nodes that have the devices for their ResourceClaims, and allocates these devices.
/// Not thread-safe, as all plugins.
public final class DynamicResources implements SchedulingPlugin, PostFilter {
  static final GroupVersionResource CLAIMS = resource("resourceclaims");
  private static final GroupVersionResource SLICES = resource("resourceslices");
  private static final GroupVersionResource CLASSES = resource("deviceclasses");

  /// The resources whose changes can make pods schedulable that wait for devices.
  public static final List<GroupVersionResource> RESOURCES = List.of(CLAIMS, SLICES, CLASSES);

  /// The number of pods that can use a claim together.
  private static final int MAX_CONSUMERS = 256;

  private static final Optional<Rejection> NO_DEVICES =
      Optional.of(Rejection.unresolvable("cannot allocate all claims"));
  private static final Optional<Rejection> NOT_AVAILABLE =
      Optional.of(Rejection.unresolvable("resourceclaim not available on the node"));

  private final Informer claims;
  private final Informer slices;
  private final Informer classes;
  private final DeviceSelectorEvaluator selectors;

  /// The allocations that are being written, by the uids of the claims.
  private final Map<String, ObjectValue> pending = new HashMap<>();

  public DynamicResources(PluginContext context) {
    this.claims = context.informer(CLAIMS);
    this.slices = context.informer(SLICES);
    this.classes = context.informer(CLASSES);
    this.selectors = new DeviceSelectorEvaluator(context);
  }

  private static GroupVersionResource resource(String name) {
    return new GroupVersionResource("resource.k8s.io", "v1", name);
  }

  @Override
  public String name() {
    return "DynamicResources";
  }

  /// Returns the names of the claims of a pod. Its status has the names of those that are created
  /// from templates.
  ///
  /// @return empty if one is not created yet
  private static Optional<List<String>> claimNames(PodInfo pod) {
    List<String> names = new ArrayList<>();
    for (ObjectValue reference : pod.object().objects("spec", "resourceClaims")) {
      Optional<String> direct = reference.text("resourceClaimName");
      Optional<ObjectValue> created =
          pod.object().objects("status", "resourceClaimStatuses").stream()
              .filter(status -> status.text("name").equals(reference.text("name")))
              .findFirst();
      if (direct.isEmpty() && created.isEmpty()) {
        return Optional.empty();
      }
      direct
          .or(() -> created.flatMap(status -> status.text("resourceClaimName")))
          .ifPresent(names::add);
    }
    return Optional.of(names);
  }

  /// Gates a pod until all of its claims exist, none of them being deleted.
  @Override
  public boolean gates(PodInfo pod) {
    Predicate<String> isUsable =
        name ->
            claims
                .get(new ObjectKey(pod.namespace(), name))
                .filter(claim -> !ObjectMeta.isBeingDeleted(claim))
                .isPresent();
    return claimNames(pod).filter(names -> names.stream().allMatch(isUsable)).isEmpty();
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    Optional<List<String>> names = claimNames(pod);
    if (names.isEmpty()) {
      return rejected("pod \"" + pod.key() + "\": ResourceClaim not created yet");
    }
    List<ObjectValue> found = new ArrayList<>();
    for (String name : names.get()) {
      Optional<ObjectValue> claim = claims.get(new ObjectKey(pod.namespace(), name));
      if (claim.isEmpty()) {
        return rejected("resourceclaim.resource.k8s.io \"" + name + "\" not found");
      }
      if (ObjectMeta.isBeingDeleted(claim.get())) {
        return rejected("resourceclaim \"" + name + "\" is being deleted");
      }
      if (pending.containsKey(ObjectMeta.uid(claim.get()))
          && claim.get().at("status", "allocation").isEmpty()) {
        return rejected(
            "resource claim "
                + ObjectMeta.key(claim.get())
                + " is in the process of being allocated");
      }
      if (claim.get().objects("status", "reservedFor").size() >= MAX_CONSUMERS) {
        return rejected("resourceclaim in use");
      }
      found.add(claim.get());
    }
    if (found.isEmpty()) {
      return PreFilterResult.skip();
    }
    DeviceAllocator allocator = DeviceAllocator.of(slices.list(""), classes, selectors);
    Set<Device.Id> taken = taken();
    return PreFilterResult.filter(node -> check(found, node.node(), allocator, taken));
  }

  private static PreFilterResult rejected(String reason) {
    return new PreFilterResult.Rejected(Rejection.unresolvable(reason));
  }

  /// Returns the devices that are allocated to claims, or are about to be.
  private Set<Device.Id> taken() {
    Set<Device.Id> taken = new HashSet<>();
    for (ObjectValue claim : claims.list("")) {
      claim.object("status", "allocation").ifPresent(allocated -> addDevices(allocated, taken));
    }
    pending.values().forEach(allocated -> addDevices(allocated, taken));
    return taken;
  }

  private static void addDevices(ObjectValue allocation, Set<Device.Id> taken) {
    allocation.objects("devices", "results").stream().map(Device.Id::of).forEach(taken::add);
  }

  private static Optional<Rejection> check(
      List<ObjectValue> claims, Node node, DeviceAllocator allocator, Set<Device.Id> taken) {
    Set<Device.Id> takenWithPod = new HashSet<>(taken);
    for (ObjectValue claim : claims) {
      Optional<ObjectValue> allocated = claim.object("status", "allocation");
      if (allocated.isPresent()) {
        boolean isElsewhere =
            allocated
                .get()
                .object("nodeSelector")
                .map(NodeSelector::of)
                .filter(selector -> !selector.selects(node))
                .isPresent();
        if (isElsewhere) {
          return NOT_AVAILABLE;
        }
      } else if (allocator.allocate(claim, node, takenWithPod).isEmpty()) {
        return NO_DEVICES;
      }
    }
    return Optional.empty();
  }

  @Override
  public Optional<PreBind> reserve(PodInfo pod, NodeInfo node, Cluster cluster) {
    List<String> names = claimNames(pod).orElse(List.of());
    if (names.isEmpty()) {
      return Optional.empty();
    }
    DeviceAllocator allocator = DeviceAllocator.of(slices.list(""), classes, selectors);
    Set<Device.Id> taken = taken();
    List<ResourceClaimPreBind.Claim> work = new ArrayList<>();
    for (String name : names) {
      Optional<ObjectValue> claim = claims.get(new ObjectKey(pod.namespace(), name));
      if (claim.isPresent()) {
        Optional<ObjectValue> allocated =
            claim.get().object("status", "allocation").isPresent()
                ? Optional.empty()
                : allocator.allocate(claim.get(), node.node(), taken);
        allocated.ifPresent(value -> pending.put(ObjectMeta.uid(claim.get()), value));
        work.add(new ResourceClaimPreBind.Claim(claim.get(), allocated));
      }
    }
    return Optional.of(new ResourceClaimPreBind(pod, claims, work, () -> release(work)));
  }

  private void release(List<ResourceClaimPreBind.Claim> work) {
    for (ResourceClaimPreBind.Claim claim : work) {
      claim
          .allocation()
          .ifPresent(allocated -> pending.remove(ObjectMeta.uid(claim.object()), allocated));
    }
  }

  @Override
  public Result postFilter(PodInfo pod, Decision.Unschedulable failure, Cluster cluster) {
    boolean hasClaims = claimNames(pod).filter(List::isEmpty).isEmpty();
    return new Result.Fails(
        hasClaims ? "still not schedulable" : "no new claims to deallocate",
        /* endsNomination= */ false);
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode(var before, var after) ->
          after.isPresent() && !before.map(Node::labels).equals(after.map(Node::labels));
      case ClusterChange.OfPod changed -> changed.isOf(pod);
      case ClusterChange.OfObject(var resource, var _, var _) -> RESOURCES.contains(resource);
    };
  }
}
