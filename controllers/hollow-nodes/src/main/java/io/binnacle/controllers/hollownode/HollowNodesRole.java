package io.binnacle.controllers.hollownode;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.rbac.v1.ClusterRole;
import io.binnacle.views.rbac.v1.ClusterRoleBinding;
import io.binnacle.views.rbac.v1.PolicyRule;
import io.binnacle.views.rbac.v1.RoleRef;
import io.binnacle.views.rbac.v1.Subject;
import java.util.List;

/// The ClusterRole of the controller, with the permissions of all kubelets together, and its
/// binding to the service account.
final class HollowNodesRole {
  private static final String NAME = "binnacle:controller:" + HollowNodesFactory.NAME;
  private static final String GROUP = "rbac.authorization.k8s.io";

  private HollowNodesRole() {}

  static List<ObjectValue> objects() {
    List<PolicyRule> rules =
        List.of(
            rule("", "nodes", "get", "list", "watch", "create", "update", "delete"),
            rule("", "nodes/status", "update"),
            rule("", "pods", "get", "list", "watch", "delete"),
            rule("", "pods/status", "update"),
            rule("coordination.k8s.io", "leases", "get", "create", "update"),
            rule("", "events", "create", "patch", "update"),
            rule("events.k8s.io", "events", "create", "patch", "update"));
    var account =
        new Subject()
            .withKind("ServiceAccount")
            .withName(HollowNodesFactory.NAME)
            .withNamespace("kube-system");
    var binding =
        new ClusterRoleBinding()
            .withName(NAME)
            .withRoleRef(new RoleRef().withApiGroup(GROUP).withKind("ClusterRole").withName(NAME))
            .withSubjects(List.of(account));
    return List.of(new ClusterRole().withName(NAME).withRules(rules).json(), binding.json());
  }

  private static PolicyRule rule(String group, String resource, String... verbs) {
    return new PolicyRule()
        .withApiGroups(List.of(group))
        .withResources(List.of(resource))
        .withVerbs(List.of(verbs));
  }
}
