package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.controllers.meta.MigratedPlugin;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Node;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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
  private static final String EXPRESSIONS = "matchExpressions";
  private static final String[] TERMS = {"spec", "nodeAffinity", "required", "nodeSelectorTerms"};

  /// The zone labels of the CSI drivers, by the names of the plugins.
  private static final Map<String, String> DRIVER_ZONES =
      Map.of(
          "kubernetes.io/aws-ebs", "topology.ebs.csi.aws.com/zone",
          "kubernetes.io/cinder", "topology.cinder.csi.openstack.org/zone",
          "kubernetes.io/gce-pd", "topology.gke.io/zone");

  private MigratedTopology() {}

  /// Returns a volume with the node affinity that applies on a node.
  static PersistentVolume translate(PersistentVolume volume, Node node, Informer csiNodes) {
    return MigratedPlugin.of(volume.object())
        .map(MigratedPlugin::name)
        .filter(plugin -> isMigrated(plugin, node, csiNodes))
        .map(DRIVER_ZONES::get)
        .map(driverZone -> new PersistentVolume(withZoneLabel(volume.object(), driverZone)))
        .orElse(volume);
  }

  private static boolean isMigrated(String plugin, Node node, Informer csiNodes) {
    return csiNodes
        .get(new ObjectKey("", node.name()))
        .flatMap(csiNode -> ObjectMeta.annotation(csiNode, MIGRATED_PLUGINS))
        .filter(plugins -> List.of(plugins.split(",", -1)).contains(plugin))
        .isPresent();
  }

  private static ObjectValue withZoneLabel(ObjectValue volume, String driverZone) {
    List<ObjectValue> terms = volume.objects(TERMS);
    Optional<String> selected =
        Stream.of(ZONE, BETA_ZONE).filter(label -> selectsBy(terms, label)).findFirst();
    Optional<String> zone =
        selected.or(
            () -> Stream.of(ZONE, BETA_ZONE).filter(ObjectMeta.labels(volume)::has).findFirst());
    if (zone.isEmpty()) {
      return volume;
    }
    Map<String, String> renamed =
        zone.get().equals(ZONE)
            ? Map.of(ZONE, driverZone)
            : Map.of(BETA_ZONE, driverZone, BETA_REGION, REGION);
    List<ObjectValue> added = selected.isPresent() ? List.of() : requirementOf(volume, zone.get());
    if (terms.isEmpty() && added.isEmpty()) {
      return volume;
    }
    Stream<ObjectValue> all = terms.isEmpty() ? Stream.of(ObjectValue.empty()) : terms.stream();
    return volume.withAt(
        new ListValue(all.<Value>map(term -> rewrite(term, added, renamed)).toList()), TERMS);
  }

  private static boolean selectsBy(List<ObjectValue> terms, String label) {
    return terms.stream()
        .flatMap(term -> term.objects(EXPRESSIONS).stream())
        .anyMatch(expression -> expression.hasTextAt(label, "key"));
  }

  /// Returns the requirement for the zones that a label of a volume lists; none if it lists none.
  private static List<ObjectValue> requirementOf(ObjectValue volume, String label) {
    List<Value> zones =
        Stream.of(ObjectMeta.labels(volume).text(label).orElse("").split("__", -1))
            .filter(zone -> !zone.isEmpty())
            .<Value>map(Value::of)
            .toList();
    return zones.isEmpty()
        ? List.of()
        : List.of(
            ObjectValue.builder()
                .put("key", label)
                .put("operator", "In")
                .put("values", new ListValue(zones))
                .build());
  }

  private static ObjectValue rewrite(
      ObjectValue term, List<ObjectValue> added, Map<String, String> renamed) {
    List<Value> expressions =
        Stream.concat(term.objects(EXPRESSIONS).stream(), added.stream())
            .<Value>map(
                expression -> {
                  String key = expression.text("key").orElse("");
                  return expression.with("key", Value.of(renamed.getOrDefault(key, key)));
                })
            .toList();
    return term.with(EXPRESSIONS, new ListValue(expressions));
  }
}
