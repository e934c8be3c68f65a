package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.views.core.v1.Volume;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The disks in a pod's volumes that two pods on a node can share at most for reading.
final class InlineDisks {
  /// For each disk, its monitors with whether the pod writes through them. Only RBD has monitors;
  /// other disks have one without a name.
  private final Map<Disk, Map<String, Boolean>> disks = new HashMap<>();

  private record Disk(String type, List<String> id) {
    @Override
    public int hashCode() {
      return SeededHash.of(type, id);
    }
  }

  InlineDisks(PodInfo pod) {
    List<String> unnamed = List.of("");
    for (Volume volume : pod.object().spec().volumes()) {
      add(
          new Disk("aws", List.of(volume.awsElasticBlockStore().volumeID())),
          unnamed,
          /* isReadOnly= */ false);
      add(
          new Disk("gce", List.of(volume.gcePersistentDisk().pdName())),
          unnamed,
          volume.gcePersistentDisk().readOnly());
      add(new Disk("iscsi", List.of(volume.iscsi().iqn())), unnamed, volume.iscsi().readOnly());
      add(
          new Disk("rbd", List.of(volume.rbd().pool(), volume.rbd().image())),
          volume.rbd().monitors(),
          volume.rbd().readOnly());
    }
  }

  private void add(Disk disk, List<String> monitors, boolean isReadOnly) {
    if (!disk.id().contains("")) {
      Map<String, Boolean> writes = disks.computeIfAbsent(disk, _ -> new HashMap<>());
      monitors.forEach(monitor -> writes.merge(monitor, !isReadOnly, Boolean::logicalOr));
    }
  }

  boolean isEmpty() {
    return disks.isEmpty();
  }

  boolean conflictWith(PodInfo other) {
    return new InlineDisks(other)
        .disks.entrySet().stream()
            .anyMatch(
                used -> conflict(disks.getOrDefault(used.getKey(), Map.of()), used.getValue()));
  }

  private static boolean conflict(Map<String, Boolean> own, Map<String, Boolean> other) {
    return other.entrySet().stream()
        .anyMatch(
            monitor ->
                own.containsKey(monitor.getKey())
                    && (monitor.getValue() || own.getOrDefault(monitor.getKey(), false)));
  }
}
