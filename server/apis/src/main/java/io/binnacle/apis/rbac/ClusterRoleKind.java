package io.binnacle.apis.rbac;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind ClusterRole of `rbac.authorization.k8s.io/v1`.
public final class ClusterRoleKind {
  private ClusterRoleKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    KindBuilder kind =
        KindDefinition.clusterScoped("rbac.authorization.k8s.io/v1", "ClusterRole", "clusterroles");
    return RbacKinds.withCommonParts(kind, features).rules(new RoleRules(/* namespaced= */ false));
  }
}
