package io.binnacle.apis.rbac;

import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;

/// The kind ClusterRoleBinding of `rbac.authorization.k8s.io/v1`.
public final class ClusterRoleBindingKind {
  private ClusterRoleBindingKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "clusterrolebindings")
        .traits(KindTraits.plain().withCreateOnUpdate())
        .nameRule(ObjectNameRule.PATH_SEGMENT)
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .rules(new RoleBindingRules(/* namespaced= */ false))
        .table(ClusterRoleBindingKind.class, RoleBindingCells::roleBinding);
  }
}
