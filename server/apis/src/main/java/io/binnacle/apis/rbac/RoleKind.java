package io.binnacle.apis.rbac;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind Role of `rbac.authorization.k8s.io/v1`.
public final class RoleKind {
  private RoleKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced("rbac.authorization.k8s.io/v1", "Role", "roles")
        .traits(KindTraits.plain().withCreateOnUpdate())
        .nameRule(ObjectNameRule.PATH_SEGMENT)
        .metadataChecks("", RbacUpdateValidation.metadataChecks(features))
        .rules(new RoleRules(/* namespaced= */ true));
  }
}
