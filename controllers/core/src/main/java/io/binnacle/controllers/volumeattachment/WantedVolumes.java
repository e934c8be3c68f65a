package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.common.claim.PodClaims;
import io.binnacle.controllers.common.claim.VolumeBindings;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Volume;
import io.binnacle.views.storage.v1.CSIDriver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The volumes that must be attached to nodes, because pods there use them.
final class WantedVolumes {
  private static final Indexer<Pod> NODE = new Indexer<>(Pod.TYPE, WantedVolumes::nodeOfUser);
  private static final Indexer<Pod> INLINE_VOLUME =
      new Indexer<>(Pod.TYPE, WantedVolumes::inlineStatusNames);

  private final TypedInformer<PersistentVolumeClaim> claims;
  private final TypedInformer<PersistentVolume> volumes;
  private final TypedInformer<CSIDriver> drivers;
  private final TypedInformer.Index<Pod> podsByNode;
  private final TypedInformer.Index<Pod> podsByClaim;
  private final TypedInformer.Index<Pod> podsByInlineVolume;

  /// A volume that pods on a node use.
  record Wanted(PersistentVolume volume, VolumeOnNode attachment, List<Pod> pods) {}

  WantedVolumes(PluginContext context) {
    TypedInformer<Pod> pods = TypedInformer.of(context, Pod.TYPE);
    claims = TypedInformer.of(context, PersistentVolumeClaim.TYPE);
    volumes = TypedInformer.of(context, PersistentVolume.TYPE);
    drivers = TypedInformer.of(context, CSIDriver.TYPE);
    podsByNode = pods.index(NODE);
    podsByClaim = PodClaims.index(pods);
    podsByInlineVolume = pods.index(INLINE_VOLUME);
  }

  private static List<String> inlineStatusNames(Pod pod) {
    Set<String> names = new LinkedHashSet<>();
    InlineVolumes.of(pod).forEach(volume -> names.addAll(KnownVolumes.statusName(volume)));
    return List.copyOf(names);
  }

  /// Returns the node on which a pod uses PVCs or attachable inline volumes; nothing for a pod that
  /// uses none.
  static List<String> nodeOfUser(Pod pod) {
    String node = pod.spec().nodeName();
    return node.isEmpty()
            || PodClaims.isFinishedWithVolumes(pod)
            || (PodClaims.of(pod).isEmpty() && InlineVolumes.of(pod).isEmpty())
        ? List.of()
        : List.of(node);
  }

  /// Returns the volumes that must be attached to a node, by [VolumeOnNode#name].
  Map<String, Wanted> on(String node) {
    Map<String, Wanted> wanted = new LinkedHashMap<>();
    for (Pod pod : podsByNode.get(node)) {
      for (PersistentVolume volume : volumesOf(pod)) {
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

  private List<PersistentVolume> volumesOf(Pod pod) {
    List<PersistentVolume> found = new ArrayList<>(InlineVolumes.of(pod));
    for (Volume podVolume : pod.spec().volumes()) {
      PodClaims.claimName(pod, podVolume)
          .flatMap(name -> claims.get(pod.namespace(), name))
          .filter(claim -> !podVolume.ephemeral().isPresent() || claim.isControlledBy(pod))
          .flatMap(this::volumeOf)
          .ifPresent(found::add);
    }
    return found.stream().distinct().toList();
  }

  private Optional<PersistentVolume> volumeOf(PersistentVolumeClaim claim) {
    return volumes
        .get("", claim.spec().volumeName())
        .filter(_ -> isBound(claim))
        .filter(volume -> volume.spec().claimRef().uid().equals(claim.uid()));
  }

  /// Whether a pod on a node may have mounted a volume although [#on] does not list it, because the
  /// pod's PVC is missing or is no longer properly bound to the volume.
  boolean hasUserWithBrokenBinding(PersistentVolume volume, String node) {
    return podsByNode.get(node).stream()
        .filter(pod -> PodClaims.of(pod).stream().anyMatch(claim -> mayBeBound(claim, volume)))
        .anyMatch(pod -> !volumesOf(pod).contains(volume));
  }

  private boolean mayBeBound(ObjectKey claim, PersistentVolume volume) {
    return claims
        .get(claim)
        .map(found -> found.spec().volumeName().equals(volume.name()))
        .orElseGet(() -> VolumeBindings.claimOf(volume).equals(Optional.of(claim)));
  }

  static boolean isBound(PersistentVolumeClaim claim) {
    return claim.status().phase().equals("Bound");
  }

  static boolean hasClaim(PersistentVolume volume) {
    return !volume.spec().claimRef().uid().isEmpty();
  }

  /// Whether volumes of a driver must be attached. Those of shared file systems, for example, need
  /// not be.
  private boolean mustBeAttached(VolumeOnNode volume) {
    return !(volume instanceof Attachment csi
        && drivers.get("", csi.driver()).filter(WantedVolumes::skipsAttach).isPresent());
  }

  static boolean skipsAttach(CSIDriver driver) {
    return !driver.spec().attachRequired().orElse(true);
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
        .get("", volumeName)
        .flatMap(VolumeBindings::claimOf)
        .map(this::nodesUsing)
        .orElse(List.of());
  }

  /// Returns the nodes on which pods use an inline volume.
  List<String> nodesUsingInlineVolume(String statusName) {
    return podsByInlineVolume.get(statusName).stream()
        .flatMap(pod -> nodeOfUser(pod).stream())
        .toList();
  }

  /// Returns the pods that use a volume on other nodes.
  ///
  /// @param aliases all PersistentVolumes that refer to the same storage
  List<Pod> usersElsewhere(VolumeOnNode volume, List<PersistentVolume> aliases) {
    return Stream.concat(
            aliases.stream()
                .flatMap(alias -> VolumeBindings.claimOf(alias).stream())
                .flatMap(claim -> podsByClaim.get(claim.toString()).stream()),
            podsByInlineVolume.get(volume.statusName()).stream())
        .filter(pod -> !nodeOfUser(pod).isEmpty())
        .filter(pod -> !pod.spec().nodeName().equals(volume.node()))
        .distinct()
        .toList();
  }
}
