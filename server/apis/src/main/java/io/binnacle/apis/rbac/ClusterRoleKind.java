package io.binnacle.apis.rbac;

import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;

/// The kind ClusterRole of `rbac.authorization.k8s.io/v1`.
public final class ClusterRoleKind {
  private ClusterRoleKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "rbac.authorization.k8s.io/v1", "ClusterRole", "clusterroles")
        .traits(KindTraits.plain().withCreateOnUpdate())
        .nameRule(ObjectNameRule.PATH_SEGMENT)
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .rules(new RoleRules(/* namespaced= */ false));
  }
}
