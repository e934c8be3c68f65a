package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.PodClaims;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The volumes that must be attached to nodes, because pods there use them.
final class WantedVolumes {
  static final GroupVersionResource CLAIMS = GroupVersionResource.core("persistentvolumeclaims");
  static final GroupVersionResource VOLUMES = GroupVersionResource.core("persistentvolumes");
  static final GroupVersionResource DRIVERS =
      new GroupVersionResource("storage.k8s.io", "v1", "csidrivers");
  private static final Function<ObjectValue, List<String>> NODE = WantedVolumes::nodeOfUser;
  private static final Function<ObjectValue, List<String>> INLINE_VOLUME =
      WantedVolumes::inlineStatusNames;

  private final Informer claims;
  private final Informer volumes;
  private final Informer drivers;
  private final Informer.Index podsByNode;
  private final Informer.Index podsByClaim;
  private final Informer.Index podsByInlineVolume;

  /// A volume that pods on a node use.
  record Wanted(ObjectValue volume, VolumeOnNode attachment, List<ObjectValue> pods) {}

  WantedVolumes(PluginContext context) {
    Informer pods = context.informer(Pods.RESOURCE);
    claims = context.informer(CLAIMS);
    volumes = context.informer(VOLUMES);
    drivers = context.informer(DRIVERS);
    podsByNode = pods.index(NODE);
    podsByClaim = PodClaims.index(pods);
    podsByInlineVolume = pods.index(INLINE_VOLUME);
  }

  private static List<String> inlineStatusNames(ObjectValue pod) {
    return InlineVolumes.of(pod).stream()
        .flatMap(volume -> KnownVolumes.statusName(volume).stream())
        .distinct()
        .toList();
  }

  /// Returns the node on which a pod uses PVCs or attachable inline volumes; nothing for a pod that
  /// uses none.
  static List<String> nodeOfUser(ObjectValue pod) {
    String node = Pods.node(pod);
    return node.isEmpty()
            || isTerminated(pod)
            || (PodClaims.of(pod).isEmpty() && InlineVolumes.of(pod).isEmpty())
        ? List.of()
        : List.of(node);
  }

  /// Whether a pod has ended, or is being deleted and runs no container. A finalizer or a failed
  /// node can keep such a pod for a long time.
  private static boolean isTerminated(ObjectValue pod) {
    return Pods.hasEnded(pod)
        || (ObjectMeta.isBeingDeleted(pod)
            && Stream.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
                .flatMap(field -> pod.objects("status", field).stream())
                .map(status -> status.object("state").orElse(ObjectValue.empty()))
                .allMatch(state -> state.has("terminated") || state.has("waiting")));
  }

  /// Returns the volumes that must be attached to a node, by [VolumeOnNode#name].
  Map<String, Wanted> on(String node) {
    Map<String, Wanted> wanted = new LinkedHashMap<>();
    for (ObjectValue pod : podsByNode.get(node)) {
      for (ObjectValue volume : volumesOf(pod)) {
        Optional<VolumeOnNode> attachment =
            VolumeOnNode.of(volume, node).filter(this::mustBeAttached);
        if (attachment.isPresent()) {
          wanted
              .computeIfAbsent(
                  attachment.get().name(),
                  _ -> new Wanted(volume, attachment.get(), new ArrayList<>()))
              .pods()
              .add(pod);
        }
      }
    }
    return wanted;
  }

  private List<ObjectValue> volumesOf(ObjectValue pod) {
    List<ObjectValue> found = new ArrayList<>(InlineVolumes.of(pod));
    for (ObjectValue podVolume : pod.objects("spec", "volumes")) {
      PodClaims.claimName(pod, podVolume)
          .flatMap(name -> claims.get(new ObjectKey(ObjectMeta.namespace(pod), name)))
          .filter(claim -> !podVolume.has("ephemeral") || PodClaims.wasCreatedFor(pod, claim))
          .flatMap(this::volumeOf)
          .ifPresent(found::add);
    }
    return found.stream().distinct().toList();
  }

  private Optional<ObjectValue> volumeOf(ObjectValue claim) {
    return claim
        .text("spec", "volumeName")
        .filter(_ -> isBound(claim))
        .flatMap(name -> volumes.get(new ObjectKey("", name)))
        .filter(volume -> volume.hasTextAt(ObjectMeta.uid(claim), "spec", "claimRef", "uid"));
  }

  /// Whether a pod on a node may have mounted a volume although [#on] does not list it, because the
  /// pod's PVC is missing or is no longer properly bound to the volume.
  boolean hasUserWithBrokenBinding(ObjectValue volume, String node) {
    return podsByNode.get(node).stream()
        .filter(pod -> PodClaims.of(pod).stream().anyMatch(claim -> mayBeBound(claim, volume)))
        .anyMatch(pod -> !volumesOf(pod).contains(volume));
  }

  private boolean mayBeBound(ObjectKey claim, ObjectValue volume) {
    return claims
        .get(claim)
        .map(found -> found.hasTextAt(ObjectMeta.name(volume), "spec", "volumeName"))
        .orElseGet(() -> claimOf(volume).equals(Optional.of(claim)));
  }

  static boolean isBound(ObjectValue claim) {
    return claim.hasTextAt("Bound", "status", "phase");
  }

  static boolean hasClaim(ObjectValue volume) {
    return volume.text("spec", "claimRef", "uid").isPresent();
  }

  /// Whether volumes of a driver must be attached. Those of shared file systems, for example, need
  /// not be.
  private boolean mustBeAttached(VolumeOnNode volume) {
    return !(volume instanceof Attachment csi
        && drivers
            .get(new ObjectKey("", csi.driver()))
            .filter(WantedVolumes::skipsAttach)
            .isPresent());
  }

  /// @param driver a CSIDriver
  static boolean skipsAttach(ObjectValue driver) {
    return driver.at("spec", "attachRequired").equals(Optional.of(BoolValue.FALSE));
  }

  /// Returns the nodes on which pods use a claim.
  List<String> nodesUsing(ObjectKey claim) {
    return podsByClaim.get(claim.toString()).stream()
        .flatMap(pod -> nodeOfUser(pod).stream())
        .distinct()
        .toList();
  }

  /// Returns the nodes on which pods use a volume.
  List<String> nodesUsingVolume(String volumeName) {
    return volumes
        .get(new ObjectKey("", volumeName))
        .flatMap(WantedVolumes::claimOf)
        .map(this::nodesUsing)
        .orElse(List.of());
  }

  /// Returns the nodes on which pods use an inline volume.
  List<String> nodesUsingInlineVolume(String statusName) {
    return podsByInlineVolume.get(statusName).stream()
        .flatMap(pod -> nodeOfUser(pod).stream())
        .toList();
  }

  private static Optional<ObjectKey> claimOf(ObjectValue volume) {
    return volume
        .object("spec", "claimRef")
        .map(
            claim ->
                new ObjectKey(claim.text("namespace").orElse(""), claim.text("name").orElse("")));
  }

  /// Returns the pods that use a volume on other nodes.
  ///
  /// @param aliases all PersistentVolumes that refer to the same storage
  List<ObjectValue> usersElsewhere(VolumeOnNode volume, List<ObjectValue> aliases) {
    return Stream.concat(
            aliases.stream()
                .flatMap(alias -> claimOf(alias).stream())
                .flatMap(claim -> podsByClaim.get(claim.toString()).stream()),
            podsByInlineVolume.get(volume.statusName()).stream())
        .filter(pod -> !nodeOfUser(pod).isEmpty())
        .filter(pod -> !Pods.node(pod).equals(volume.node()))
        .distinct()
        .toList();
  }
}
