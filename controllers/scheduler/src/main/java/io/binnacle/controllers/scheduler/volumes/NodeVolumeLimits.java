package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.controllers.common.MigratedPlugin;
import io.binnacle.controllers.common.claim.CsiVolume;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.PersistentVolumeSpec;
import io.binnacle.views.storage.v1.CSIDriver;
import io.binnacle.views.storage.v1.CSINode;
import io.binnacle.views.storage.v1.CSINodeDriver;
import io.binnacle.views.storage.v1.StorageClass;
import io.binnacle.views.storage.v1.VolumeAttachment;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Excludes nodes to which no more volumes of a CSI driver can be attached.
///
/// @param requiresDrivers whether to also exclude the nodes that lack a driver whose CSIDriver sets
///   `preventPodSchedulingIfMissing`
public record NodeVolumeLimits(VolumeObjects objects, boolean requiresDrivers)
    implements SchedulingPlugin {
  private static final Optional<Rejection> TOO_MANY =
      Optional.of(Rejection.resolvable("node(s) exceed max volume count"));

  /// The migrated plugins whose volumes kube-scheduler counts only if they have `spec.csi`.
  private static final Set<String> UNCOUNTED_SOURCES = Set.of("azureFile", "vsphereVolume");

  @Override
  public String name() {
    return "NodeVolumeLimits";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    Set<CsiVolume> needed = volumes(pod);
    if (needed.isEmpty()) {
      return PreFilterResult.skip();
    }
    List<String> required =
        needed.stream()
            .map(CsiVolume::driver)
            .distinct()
            .filter(this::isRequired)
            .sorted()
            .toList();
    return PreFilterResult.filter(
        node -> checkDrivers(required, node).or(() -> check(needed, node)));
  }

  private boolean isRequired(String driver) {
    return requiresDrivers
        && objects
            .csiDrivers()
            .get("", driver)
            .flatMap(found -> found.spec().preventPodSchedulingIfMissing())
            .orElse(false);
  }

  private Optional<Rejection> checkDrivers(List<String> required, NodeInfo node) {
    return required.stream()
        .filter(name -> driversOn(node).stream().noneMatch(driver -> driver.name().equals(name)))
        .findFirst()
        .map(name -> Rejection.resolvable(name + " CSI driver is not installed on the node"));
  }

  private List<CSINodeDriver> driversOn(NodeInfo node) {
    return objects
        .csiNodes()
        .get("", node.name())
        .<List<CSINodeDriver>>map(csiNode -> csiNode.spec().drivers())
        .orElse(List.of());
  }

  private Set<CsiVolume> volumes(PodInfo pod) {
    Set<CsiVolume> volumes = new HashSet<>();
    for (PvcReference reference : PvcReference.of(pod)) {
      objects.claims().get(reference.key()).flatMap(this::volumeOf).ifPresent(volumes::add);
    }
    volumes.addAll(inlineVolumes(pod));
    return volumes;
  }

  private static List<CsiVolume> inlineVolumes(PodInfo pod) {
    return pod.object().spec().volumes().stream()
        .filter(volume -> MigratedPlugin.ofSource(volume.json()).isPresent())
        .flatMap(
            volume ->
                csiVolume(new PersistentVolume().withSpec(PersistentVolumeSpec.of(volume.json())))
                    .stream())
        .toList();
  }

  /// Returns the volume of a claim, also if it is not created yet.
  private Optional<CsiVolume> volumeOf(PersistentVolumeClaim claim) {
    Optional<PersistentVolume> volume = objects.volumeOf(claim);
    return volume.isPresent()
        ? volume.flatMap(NodeVolumeLimits::csiVolume)
        : objects
            .classOf(claim)
            .map(StorageClass::provisioner)
            .map(NodeVolumeLimits::driverOf)
            .map(driver -> new CsiVolume(driver, claim.key().toString()));
  }

  private static String driverOf(String provisioner) {
    return MigratedPlugin.named(provisioner)
        .filter(NodeVolumeLimits::isCounted)
        .map(MigratedPlugin::driver)
        .orElse(provisioner);
  }

  private static Optional<CsiVolume> csiVolume(PersistentVolume volume) {
    return MigratedPlugin.of(volume.json()).map(NodeVolumeLimits::isCounted).orElse(true)
        ? CsiVolume.of(volume)
        : Optional.empty();
  }

  private static boolean isCounted(MigratedPlugin plugin) {
    return !UNCOUNTED_SOURCES.contains(plugin.source());
  }

  private Optional<Rejection> check(Set<CsiVolume> needed, NodeInfo node) {
    Map<String, Long> limits = new HashMap<>();
    driversOn(node).forEach(driver -> addLimit(driver, limits));
    if (needed.stream().noneMatch(volume -> limits.containsKey(volume.driver()))) {
      return Optional.empty();
    }
    Set<CsiVolume> used = new HashSet<>();
    node.pods().forEach(pod -> used.addAll(volumes(pod)));
    Set<CsiVolume> attached = new HashSet<>(used);
    for (VolumeAttachment attachment : objects.attachments().get(node.name())) {
      attachment
          .spec()
          .source()
          .persistentVolumeName()
          .flatMap(name -> objects.volumes().get("", name))
          .filter(volume -> volume.spec().csi().isPresent())
          .flatMap(CsiVolume::of)
          .ifPresent(attached::add);
    }
    // A pod that only shares volumes with other pods also fits on a node that exceeds its limit.
    // As in kube-scheduler, a needed volume that is attached without a pod counts twice.
    List<CsiVolume> added = needed.stream().filter(volume -> !used.contains(volume)).toList();
    boolean isTooMuch =
        added.stream()
            .map(CsiVolume::driver)
            .distinct()
            .anyMatch(
                driver ->
                    Stream.concat(attached.stream(), added.stream())
                            .filter(volume -> volume.driver().equals(driver))
                            .count()
                        > limits.getOrDefault(driver, Long.MAX_VALUE));
    return isTooMuch ? TOO_MANY : Optional.empty();
  }

  private static void addLimit(CSINodeDriver driver, Map<String, Long> limits) {
    driver.allocatable().count().ifPresent(count -> limits.put(driver.name(), (long) count));
  }

  private static boolean mayHaveVolumes(PodInfo pod) {
    return !PvcReference.of(pod).isEmpty() || !inlineVolumes(pod).isEmpty();
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode(var before, var after) -> before.isEmpty() && after.isPresent();
      case ClusterChange.OfPod changed ->
          changed.isRemoval()
              && changed.before().filter(NodeVolumeLimits::mayHaveVolumes).isPresent();
      case ClusterChange.OfObject(var resource, var _, var after) ->
          resource.equals(CSINode.TYPE.resource())
              || (requiresDrivers && resource.equals(CSIDriver.TYPE.resource()))
              || resource.equals(PersistentVolumeClaim.TYPE.resource())
              || (resource.equals(VolumeAttachment.TYPE.resource()) && after.isEmpty());
    };
  }
}
