package io.binnacle.apis.rbac;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind ClusterRoleBinding of `rbac.authorization.k8s.io/v1`.
public final class ClusterRoleBindingKind {
  private ClusterRoleBindingKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    KindBuilder kind =
        KindDefinition.clusterScoped(
            "rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "clusterrolebindings");
    return RbacKinds.withCommonParts(kind, features)
        .rules(new RoleBindingRules(/* namespaced= */ false))
        .table(ClusterRoleBindingKind.class, RoleBindingCells::roleBinding);
  }
}
