package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keeps pods on nodes that can reach their volumes, and binds or provisions missing volumes when a
/// pod has a node. Not thread-safe, as all plugins.
public final class VolumeBinding implements SchedulingPlugin {
  private static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

  private final VolumeObjects objects;

  /// The volumes that are being bound to claims of pods with a node, in their new state, by their
  /// names.
  private final Map<String, ObjectValue> reservedVolumes = new HashMap<>();

  /// The claims for which volumes are being provisioned, in their new state.
  private final Map<ObjectKey, ObjectValue> reservedClaims = new HashMap<>();

  public VolumeBinding(VolumeObjects objects) {
    this.objects = objects;
  }

  @Override
  public String name() {
    return "VolumeBinding";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    List<PvcReference> references = PvcReference.of(pod);
    if (references.isEmpty()) {
      return PreFilterResult.skip();
    }
    List<ObjectValue> claims = new ArrayList<>();
    for (PvcReference reference : references) {
      Optional<ObjectValue> claim = claim(reference.key());
      Optional<String> rejectionReason = reference.rejectionReason(claim, pod);
      if (rejectionReason.isPresent()) {
        return rejected(rejectionReason.get());
      }
      claims.add(claim.orElseThrow());
    }
    boolean isReady =
        claims.stream().allMatch(claim -> isBound(claim) || waitsForFirstConsumer(claim));
    return isReady
        ? PreFilterResult.filter(filterOf(claims))
        : rejected("pod has unbound immediate PersistentVolumeClaims");
  }

  private static PreFilterResult rejected(String reason) {
    return new PreFilterResult.Rejected(Rejection.unresolvable(reason));
  }

  private Optional<ObjectValue> claim(ObjectKey key) {
    return objects
        .claims()
        .get(key)
        .map(claim -> newest(claim, reservedClaims.getOrDefault(key, claim)));
  }

  /// Returns the reserved state of an object, unless the object has changed since.
  private static ObjectValue newest(ObjectValue current, ObjectValue reserved) {
    String[] version = {"metadata", "resourceVersion"};
    return current.text(version).equals(reserved.text(version)) ? reserved : current;
  }

  /// Whether a claim and its volume are bound to each other.
  static boolean isBound(ObjectValue claim) {
    return claim.text("spec", "volumeName").isPresent()
        && ObjectMeta.annotation(claim, BIND_COMPLETED).isPresent();
  }

  /// Whether a claim has no volume because it waits for its first consumer.
  private boolean waitsForFirstConsumer(ObjectValue claim) {
    return claim.text("spec", "volumeName").isEmpty() && objects.waitsForConsumer(claim);
  }

  private VolumeBindingFilter filterOf(List<ObjectValue> claims) {
    List<PersistentVolume> bound = new ArrayList<>();
    boolean boundToMissingVolume = false;
    List<ObjectValue> unbound = new ArrayList<>();
    for (ObjectValue claim : claims) {
      if (isBound(claim)) {
        Optional<ObjectValue> volume = objects.volumeOf(claim);
        volume.map(PersistentVolume::new).ifPresent(bound::add);
        boundToMissingVolume |= volume.isEmpty();
      } else {
        unbound.add(claim);
      }
    }
    unbound.sort(Comparator.comparing(PersistentVolume::requestedSize));
    List<PersistentVolume> available =
        unbound.isEmpty()
            ? List.of()
            : objects.volumes().list("").stream()
                .map(
                    volume ->
                        new PersistentVolume(
                            newest(
                                volume,
                                reservedVolumes.getOrDefault(ObjectMeta.name(volume), volume))))
                .filter(volume -> unbound.stream().anyMatch(volume::isCandidateFor))
                .toList();
    return new VolumeBindingFilter(
        objects,
        bound,
        boundToMissingVolume,
        unbound,
        available,
        StorageCapacity.of(unbound, objects));
  }

  @Override
  public Optional<PreBind> reserve(PodInfo pod, NodeInfo node, Cluster cluster) {
    if (!(preFilter(pod, cluster)
            instanceof PreFilterResult.Filter(VolumeBindingFilter filter, var _))
        || filter.unbound().isEmpty()) {
      return Optional.empty();
    }
    VolumePlan plan = filter.plan(node.node());
    List<ObjectValue> volumes = new ArrayList<>();
    for (VolumePlan.Binding binding : plan.bindings()) {
      ObjectValue volume = binding.volume().boundTo(binding.claim());
      reservedVolumes.put(ObjectMeta.name(volume), volume);
      volumes.add(volume);
    }
    List<ObjectValue> claims = new ArrayList<>();
    for (ObjectValue provision : plan.provisions()) {
      ObjectValue claim =
          provision.withAt(
              Value.of(node.name()), "metadata", "annotations", VolumeBindingFilter.SELECTED_NODE);
      reservedClaims.put(ObjectMeta.key(claim), claim);
      claims.add(claim);
    }
    List<ObjectKey> all = filter.unbound().stream().map(ObjectMeta::key).toList();
    return Optional.of(
        new VolumePreBind(
            objects, node.node(), volumes, claims, all, () -> release(volumes, claims)));
  }

  private void release(List<ObjectValue> volumes, List<ObjectValue> claims) {
    volumes.forEach(volume -> reservedVolumes.remove(ObjectMeta.name(volume), volume));
    claims.forEach(claim -> reservedClaims.remove(ObjectMeta.key(claim), claim));
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode(var before, var after) ->
          after
              .filter(node -> !before.map(old -> old.labels()).equals(Optional.of(node.labels())))
              .isPresent();
      case ClusterChange.OfPod _ -> false;
      case ClusterChange.OfObject(var resource, var _, var after) ->
          after.isPresent()
              && VolumeObjects.RESOURCES.contains(resource)
              && !resource.equals(VolumeObjects.ATTACHMENTS)
              && (!resource.equals(VolumeObjects.CLAIMS)
                  || PvcReference.isUsedBy(pod, ObjectMeta.key(after.get())));
    };
  }
}
