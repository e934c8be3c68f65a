package io.binnacle.apis.rbac;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind Role of `rbac.authorization.k8s.io/v1`.
public final class RoleKind {
  private RoleKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    KindBuilder kind = KindDefinition.namespaced("rbac.authorization.k8s.io/v1", "Role", "roles");
    return RbacKinds.withCommonParts(kind, features).rules(new RoleRules(/* namespaced= */ true));
  }
}
