package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.views.MapView;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.storage.v1.StorageClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Keeps pods in the zones that the labels of their volumes name.
public record VolumeZone(VolumeObjects objects) implements SchedulingPlugin {
  private static final Optional<Rejection> OTHER_ZONE =
      Optional.of(Rejection.unresolvable("node(s) had no available volume zone"));

  /// The labels that name zones and regions, each with its present name.
  private static final Map<String, String> LABELS =
      Map.of(
          "failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone",
          "failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region",
          "topology.kubernetes.io/zone", "topology.kubernetes.io/zone",
          "topology.kubernetes.io/region", "topology.kubernetes.io/region");

  private record Zone(String label, Set<String> values) {
    boolean includes(ParsedNode node) {
      return node.label(label)
          .or(() -> node.label(LABELS.getOrDefault(label, label)))
          .filter(values::contains)
          .isPresent();
    }
  }

  @Override
  public String name() {
    return "VolumeZone";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    List<Zone> zones = new ArrayList<>();
    for (PvcReference reference : PvcReference.of(pod)) {
      if (reference.isEphemeral()) {
        continue; // As in kube-scheduler, only the node affinity of such a volume counts.
      }
      Optional<PersistentVolumeClaim> claim = objects.claims().get(reference.key());
      String name = claim.map(found -> found.spec().volumeName()).orElse("");
      Optional<PersistentVolume> volume = claim.flatMap(objects::volumeOf);
      if (volume.isPresent()) {
        addZones(volume.get().labels(), zones);
      } else if (!name.isEmpty()) {
        return PreFilterResult.rejected("persistentvolume \"" + name + "\" not found");
      }
    }
    return zones.isEmpty()
        ? PreFilterResult.skip()
        : PreFilterResult.filter(
            node -> isPossible(zones, node.node()) ? Optional.empty() : OTHER_ZONE);
  }

  private static void addZones(MapView<String> labels, List<Zone> zones) {
    for (String label : LABELS.keySet()) {
      labels
          .find(label)
          .map(value -> HashTables.setOf(List.of(value.split("__", -1))))
          // kube-scheduler ignores a label with an empty entry.
          .filter(values -> !values.contains(""))
          .ifPresent(values -> zones.add(new Zone(label, values)));
    }
  }

  private static boolean isPossible(List<Zone> zones, ParsedNode node) {
    boolean hasZone = LABELS.keySet().stream().anyMatch(node.labels()::containsKey);
    return !hasZone || zones.stream().allMatch(zone -> zone.includes(node));
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode changed -> changed.after().isPresent() && changed.changesLabels();
      case ClusterChange.OfPod _ -> false;
      case ClusterChange.OfObject(var resource, var _, var _) ->
          resource.equals(PersistentVolumeClaim.TYPE.resource())
              || resource.equals(PersistentVolume.TYPE.resource())
              || resource.equals(StorageClass.TYPE.resource());
    };
  }
}
