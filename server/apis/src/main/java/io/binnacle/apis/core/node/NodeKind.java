package io.binnacle.apis.core.node;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.table.HumanDuration;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.DefaultOnReadMark;
import io.binnacle.apis.kind.FieldLabels;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.warning.AddressWarnings;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The kind Node of `v1`.
public final class NodeKind {
  private static final String ROLE_PREFIX = "node-role.kubernetes.io/";

  private NodeKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped("v1", "Node", "nodes")
        .shortNames("no")
        .proxySubresource(backends -> backends::node)
        .statusSubresource()
        .storagePath("minions")
        .traits(KindTraits.plain().withStatus(StatusRule.SEPARATE_AFTER_CREATE, StatusMetadata.ALL))
        .strategy(traits -> new NodeStrategy(traits, features))
        .hidden(new DefaultOnReadMark("status", "allocatable", /* marksNewObjects= */ true))
        .defaults(
            computed("core.v1.NodeSpec", NodeKind::withMatchingPodCidrs),
            computed("core.v1.NodeStatus", NodeKind::withAllocatable))
        .gatedFields(
            GatedFields.of("DynamicKubeletConfig", "spec.configSource"),
            GatedFields.of("DynamicKubeletConfig", "status.config"),
            GatedFields.of(FeatureGate.NODE_DECLARED_FEATURES, "status.declaredFeatures"),
            GatedFields.of(
                FeatureGate.IN_PLACE_POD_VERTICAL_SCALING_SCHEDULER_PREEMPTION,
                "spec.podPreemptionPolicy"),
            GatedFields.of(
                "CgroupNamespacesSupport", "status.runtimeHandlers.*.features.cgroupNamespaces"))
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .rules(new NodeRules())
        .warnings(KindWarnings.onCreateAndUpdate(NodeKind::checkNode))
        .fieldLabels(FieldLabels.of("metadata.name", "spec.unschedulable"))
        .table(NodeKind.class, node -> cells(node, features.version()));
  }

  private static List<Value> cells(PrintedObject o, KubernetesVersion version) {
    String ready =
        o.condition("Ready").map(s -> s.equals("True") ? "Ready" : "NotReady").orElse("Unknown");
    String kernel = o.textOr(HumanDuration.UNKNOWN, "status", "nodeInfo", "kernelVersion");
    String architecture = o.text("status", "nodeInfo", "architecture");
    return row(
        o.name(),
        o.flag("spec", "unschedulable") ? ready + ",SchedulingDisabled" : ready,
        roles(o),
        o.age(),
        o.text("status", "nodeInfo", "kubeletVersion"),
        address(o, "InternalIP"),
        address(o, "ExternalIP"),
        o.textOr(HumanDuration.UNKNOWN, "status", "nodeInfo", "osImage"),
        architecture.isEmpty() || !VersionChange.NODE_ARCHITECTURE_CELL.isIn(version)
            ? kernel
            : kernel + " (" + architecture + ")",
        o.textOr(HumanDuration.UNKNOWN, "status", "nodeInfo", "containerRuntimeVersion"));
  }

  private static String roles(PrintedObject node) {
    ObjectValue labels = node.child("metadata", "labels");
    Set<String> roles = new TreeSet<>();
    for (String label : labels.names()) {
      if (label.startsWith(ROLE_PREFIX)) {
        roles.add(label.substring(ROLE_PREFIX.length()));
      }
    }
    roles.add(labels.text("kubernetes.io/role").orElse(""));
    roles.remove("");
    return roles.isEmpty() ? NONE : String.join(",", roles);
  }

  private static String address(PrintedObject node, String type) {
    return node.children("status", "addresses").stream()
        .filter(address -> address.text("type").orElse("").equals(type))
        .findFirst()
        .flatMap(address -> address.text("address"))
        .orElse(NONE);
  }

  private static void checkNode(ValidatedField node, WarningList warnings) {
    if (node.field("spec", "configSource").isPresent()) {
      warnings.add("spec.configSource: the feature is removed");
    }
    if (!node.field("spec", "externalID").isEmpty()) {
      warnings.add("spec.externalID: this field is deprecated, and is unused by Kubernetes");
    }
    node.field("spec", "podCIDRs")
        .items()
        .forEach(network -> AddressWarnings.checkNetwork(network, warnings));
  }

  /// Keeps `podCIDR` equal to the first item of `podCIDRs`; `podCIDR` takes precedence.
  private static ObjectValue withMatchingPodCidrs(ObjectValue spec) {
    String single = spec.text("podCIDR").orElse("");
    String first = spec.texts("podCIDRs").stream().findFirst().orElse("");
    if (single.equals(first)) {
      return spec;
    }
    return single.isEmpty()
        ? spec.with("podCIDR", Value.of(first))
        : spec.with("podCIDRs", ListValue.of(Value.of(single)));
  }

  /// Sets a missing `allocatable` to `capacity`.
  private static ObjectValue withAllocatable(ObjectValue status) {
    Optional<Value> capacity = status.get("capacity");
    return capacity.isPresent() && !status.has("allocatable")
        ? status.with("allocatable", capacity.get())
        : status;
  }
}
