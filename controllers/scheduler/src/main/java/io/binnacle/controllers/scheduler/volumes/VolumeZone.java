package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.value.ObjectValue;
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
    boolean includes(Node node) {
      return node.labels()
          .text(label)
          .or(() -> node.labels().text(LABELS.getOrDefault(label, label)))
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
      Optional<ObjectValue> claim = objects.claims().get(reference.key());
      Optional<String> name = claim.flatMap(found -> found.text("spec", "volumeName"));
      Optional<ObjectValue> volume = claim.flatMap(objects::volumeOf);
      if (volume.isPresent()) {
        addZones(ObjectMeta.labels(volume.get()), zones);
      } else if (name.isPresent()) {
        return new PreFilterResult.Rejected(
            Rejection.unresolvable("persistentvolume \"" + name.get() + "\" not found"));
      }
    }
    return zones.isEmpty()
        ? PreFilterResult.skip()
        : PreFilterResult.filter(
            node -> isPossible(zones, node.node()) ? Optional.empty() : OTHER_ZONE);
  }

  private static void addZones(ObjectValue labels, List<Zone> zones) {
    for (String label : LABELS.keySet()) {
      labels
          .text(label)
          .map(value -> Set.copyOf(List.of(value.split("__", -1))))
          // kube-scheduler ignores a label with an empty entry.
          .filter(values -> !values.contains(""))
          .ifPresent(values -> zones.add(new Zone(label, values)));
    }
  }

  private static boolean isPossible(List<Zone> zones, Node node) {
    boolean hasZone = LABELS.keySet().stream().anyMatch(node.labels()::has);
    return !hasZone || zones.stream().allMatch(zone -> zone.includes(node));
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode(var before, var after) ->
          after.isPresent() && !before.map(Node::labels).equals(after.map(Node::labels));
      case ClusterChange.OfPod _ -> false;
      case ClusterChange.OfObject(var resource, var _, var _) ->
          resource.equals(VolumeObjects.CLAIMS)
              || resource.equals(VolumeObjects.VOLUMES)
              || resource.equals(VolumeObjects.CLASSES);
    };
  }
}
