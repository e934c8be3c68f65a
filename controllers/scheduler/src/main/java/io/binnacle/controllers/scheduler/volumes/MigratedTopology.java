package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.controllers.common.MigratedPlugin;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.NodeSelector;
import io.binnacle.views.core.v1.NodeSelectorRequirement;
import io.binnacle.views.core.v1.NodeSelectorTerm;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.storage.v1.CSINode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Translates the zones of in-tree volumes to the node labels of the CSI drivers that replaced
/// their plugins. Old volumes select nodes by beta labels, which current nodes do not have.
final class MigratedTopology {
  private static final String MIGRATED_PLUGINS = "storage.alpha.kubernetes.io/migrated-plugins";
  private static final String ZONE = "topology.kubernetes.io/zone";
  private static final String REGION = "topology.kubernetes.io/region";
  private static final String BETA_ZONE = "failure-domain.beta.kubernetes.io/zone";
  private static final String BETA_REGION = "failure-domain.beta.kubernetes.io/region";

  /// The zone labels of the CSI drivers, by the names of the plugins.
  private static final Map<String, String> DRIVER_ZONES =
      Map.of(
          "kubernetes.io/aws-ebs", "topology.ebs.csi.aws.com/zone",
          "kubernetes.io/cinder", "topology.cinder.csi.openstack.org/zone",
          "kubernetes.io/gce-pd", "topology.gke.io/zone");

  private MigratedTopology() {}

  /// Returns a volume with the node affinity that applies on a node.
  static PersistentVolume translate(
      PersistentVolume volume, ParsedNode node, TypedInformer<CSINode> csiNodes) {
    return MigratedPlugin.of(volume.json())
        .map(MigratedPlugin::name)
        .filter(plugin -> isMigrated(plugin, node, csiNodes))
        .map(DRIVER_ZONES::get)
        .map(driverZone -> withZoneLabel(volume, driverZone))
        .orElse(volume);
  }

  private static boolean isMigrated(
      String plugin, ParsedNode node, TypedInformer<CSINode> csiNodes) {
    return csiNodes
        .get("", node.name())
        .flatMap(csiNode -> csiNode.annotation(MIGRATED_PLUGINS))
        .filter(plugins -> List.of(plugins.split(",", -1)).contains(plugin))
        .isPresent();
  }

  private static PersistentVolume withZoneLabel(PersistentVolume volume, String driverZone) {
    List<NodeSelectorTerm> terms = volume.spec().nodeAffinity().required().nodeSelectorTerms();
    Optional<String> selected =
        Stream.of(ZONE, BETA_ZONE).filter(label -> selectsBy(terms, label)).findFirst();
    Optional<String> zone =
        selected.or(
            () -> Stream.of(ZONE, BETA_ZONE).filter(volume.labels()::containsKey).findFirst());
    if (zone.isEmpty()) {
      return volume;
    }
    Map<String, String> renamed =
        zone.get().equals(ZONE)
            ? Map.of(ZONE, driverZone)
            : Map.of(BETA_ZONE, driverZone, BETA_REGION, REGION);
    List<NodeSelectorRequirement> added =
        selected.isPresent() ? List.of() : requirementOf(volume, zone.get());
    if (terms.isEmpty() && added.isEmpty()) {
      return volume;
    }
    List<NodeSelectorTerm> all = terms.isEmpty() ? List.of(new NodeSelectorTerm()) : terms;
    NodeSelector required =
        new NodeSelector()
            .withNodeSelectorTerms(
                all.stream().map(term -> rewrite(term, added, renamed)).toList());
    return volume.withSpec(
        spec -> spec.withNodeAffinity(affinity -> affinity.withRequired(required)));
  }

  private static boolean selectsBy(List<NodeSelectorTerm> terms, String label) {
    return terms.stream()
        .flatMap(term -> term.matchExpressions().stream())
        .anyMatch(expression -> expression.key().equals(label));
  }

  /// Returns the requirement for the zones that a label of a volume lists; none if it lists none.
  private static List<NodeSelectorRequirement> requirementOf(
      PersistentVolume volume, String label) {
    List<String> zones =
        Stream.of(volume.label(label).orElse("").split("__", -1))
            .filter(zone -> !zone.isEmpty())
            .toList();
    return zones.isEmpty()
        ? List.of()
        : List.of(
            new NodeSelectorRequirement().withKey(label).withOperator("In").withValues(zones));
  }

  private static NodeSelectorTerm rewrite(
      NodeSelectorTerm term, List<NodeSelectorRequirement> added, Map<String, String> renamed) {
    return term.withMatchExpressions(
        Stream.concat(term.matchExpressions().stream(), added.stream())
            .map(one -> one.withKey(renamed.getOrDefault(one.key(), one.key())))
            .toList());
  }
}
