package io.binnacle.apis.rbac;

import static io.binnacle.apis.defaults.MissingFields.isZero;
import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// The kind RoleBinding of `rbac.authorization.k8s.io/v1`.
public final class RoleBindingKind {
  private static final String RBAC_GROUP = "rbac.authorization.k8s.io";

  private RoleBindingKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    KindBuilder kind =
        KindDefinition.namespaced("rbac.authorization.k8s.io/v1", "RoleBinding", "rolebindings");
    return RbacKinds.withCommonParts(kind, features)
        .defaults(
            constant("rbac.v1.RoleRef", "apiGroup", "rbac.authorization.k8s.io"),
            computed("rbac.v1.Subject", RoleBindingKind::withApiGroup))
        .rules(new RoleBindingRules(/* namespaced= */ true))
        .table(RoleBindingKind.class, RoleBindingCells::roleBinding);
  }

  private static ObjectValue withApiGroup(ObjectValue subject) {
    boolean userOrGroup = subject.hasTextAt("User", "kind") || subject.hasTextAt("Group", "kind");
    return userOrGroup && isZero(subject, "apiGroup")
        ? subject.with("apiGroup", Value.of(RBAC_GROUP))
        : subject;
  }
}
