package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The FlowSchema that gives the Leases of hollow nodes the priority level of those of kubelets.
/// Without it they would take the seats of leader election, as all Leases do that a service account
/// of `kube-system` writes.
final class HollowNodesFlowSchema {
  /// Just before `system-leader-election`.
  private static final int PRECEDENCE = 99;

  /// The server knows its own FlowSchemas by this annotation. With `true` it would delete this one,
  /// which is none of its defaults.
  private static final ObjectValue OWN =
      ObjectValue.of("apf.kubernetes.io/autoupdate-spec", Value.of("false"));

  private HollowNodesFlowSchema() {}

  static ObjectValue object() {
    ObjectValue account =
        ObjectValue.builder()
            .put("namespace", "kube-system")
            .put("name", HollowNodesFactory.NAME)
            .build();
    ObjectValue subject =
        ObjectValue.builder().put("kind", "ServiceAccount").put("serviceAccount", account).build();
    ObjectValue leases =
        ObjectValue.builder()
            .put("verbs", listOf("*"))
            .put("apiGroups", listOf("coordination.k8s.io"))
            .put("resources", listOf("leases"))
            .put("namespaces", listOf(NodeLeases.NAMESPACE))
            .build();
    ObjectValue rule =
        ObjectValue.builder()
            .put("subjects", ListValue.of(subject))
            .put("resourceRules", ListValue.of(leases))
            .build();
    return ObjectValue.builder()
        .put("apiVersion", "flowcontrol.apiserver.k8s.io/v1")
        .put("kind", "FlowSchema")
        .put("metadata", named("binnacle-" + HollowNodesFactory.NAME).with("annotations", OWN))
        .put(
            "spec",
            ObjectValue.builder()
                .put("priorityLevelConfiguration", named("node-high"))
                .put("matchingPrecedence", PRECEDENCE)
                .put("distinguisherMethod", ObjectValue.of("type", Value.of("ByUser")))
                .put("rules", ListValue.of(rule))
                .build())
        .build();
  }

  private static ObjectValue named(String name) {
    return ObjectValue.of("name", Value.of(name));
  }

  private static ListValue listOf(String text) {
    return new ListValue(FieldValues.listOf(List.of(text)));
  }
}
