package io.binnacle.controllers.hollownode;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.flowcontrol.v1.FlowSchema;
import io.binnacle.views.flowcontrol.v1.FlowSchemaSpec;
import io.binnacle.views.flowcontrol.v1.PolicyRulesWithSubjects;
import io.binnacle.views.flowcontrol.v1.ResourcePolicyRule;
import io.binnacle.views.flowcontrol.v1.ServiceAccountSubject;
import io.binnacle.views.flowcontrol.v1.Subject;
import java.util.List;

/// The FlowSchema that gives the Leases of hollow nodes the priority level of those of kubelets.
/// Without it they would take the seats of leader election, as all Leases do that a service account
/// of `kube-system` writes.
final class HollowNodesFlowSchema {
  /// Just before `system-leader-election`.
  private static final int PRECEDENCE = 99;

  /// The server knows its own FlowSchemas by this annotation. With `true` it would delete this one,
  /// which is none of its defaults.
  private static final String AUTO_UPDATE = "apf.kubernetes.io/autoupdate-spec";

  private HollowNodesFlowSchema() {}

  static ObjectValue object() {
    var account =
        new ServiceAccountSubject().withNamespace("kube-system").withName(HollowNodesFactory.NAME);
    var leases =
        new ResourcePolicyRule()
            .withVerbs(List.of("*"))
            .withApiGroups(List.of("coordination.k8s.io"))
            .withResources(List.of("leases"))
            .withNamespaces(List.of(NodeLeases.NAMESPACE));
    var rule =
        new PolicyRulesWithSubjects()
            .withSubjects(
                List.of(new Subject().withKind("ServiceAccount").withServiceAccount(account)))
            .withResourceRules(List.of(leases));
    var spec =
        new FlowSchemaSpec()
            .withPriorityLevelConfiguration(level -> level.withName("node-high"))
            .withMatchingPrecedence(PRECEDENCE)
            .withDistinguisherMethod(method -> method.withType("ByUser"))
            .withRules(List.of(rule));
    return new FlowSchema()
        .withName("binnacle-" + HollowNodesFactory.NAME)
        .withAnnotation(AUTO_UPDATE, "false")
        .withSpec(spec)
        .json();
  }
}
