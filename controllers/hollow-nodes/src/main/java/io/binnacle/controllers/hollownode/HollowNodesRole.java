package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The ClusterRole of the controller, with the permissions of all kubelets together, and its
/// binding to the service account.
final class HollowNodesRole {
  private static final String NAME = "binnacle:controller:" + HollowNodesFactory.NAME;
  private static final String GROUP = "rbac.authorization.k8s.io";

  private HollowNodesRole() {}

  static List<ObjectValue> objects() {
    ObjectValue role =
        object("ClusterRole")
            .put(
                "rules",
                ListValue.of(
                    rule("", "nodes", "get", "list", "watch", "create", "update", "delete"),
                    rule("", "nodes/status", "update"),
                    rule("", "pods", "get", "list", "watch", "delete"),
                    rule("", "pods/status", "update"),
                    rule("coordination.k8s.io", "leases", "get", "create", "update"),
                    rule("", "events", "create", "patch", "update"),
                    rule("events.k8s.io", "events", "create", "patch", "update")))
            .build();
    ObjectValue binding =
        object("ClusterRoleBinding")
            .put(
                "roleRef",
                ObjectValue.builder()
                    .put("apiGroup", GROUP)
                    .put("kind", "ClusterRole")
                    .put("name", NAME)
                    .build())
            .put(
                "subjects",
                ListValue.of(
                    ObjectValue.builder()
                        .put("kind", "ServiceAccount")
                        .put("name", HollowNodesFactory.NAME)
                        .put("namespace", "kube-system")
                        .build()))
            .build();
    return List.of(role, binding);
  }

  private static ObjectValue.Builder object(String kind) {
    return ObjectValue.builder()
        .put("apiVersion", GROUP + "/v1")
        .put("kind", kind)
        .put("metadata", ObjectValue.of("name", Value.of(NAME)));
  }

  private static ObjectValue rule(String group, String resource, String... verbs) {
    return ObjectValue.builder()
        .put("apiGroups", new ListValue(FieldValues.listOf(List.of(group))))
        .put("resources", new ListValue(FieldValues.listOf(List.of(resource))))
        .put("verbs", new ListValue(FieldValues.listOf(List.of(verbs))))
        .build();
  }

  /// Returns the existing object with the current rules, since a new version of the server may need
  /// other permissions.
  static ObjectValue upgrade(ObjectValue desired, ObjectValue existing) {
    return desired.at("rules").map(rules -> existing.with("rules", rules)).orElse(existing);
  }
}
