package io.binnacle.apis.admissionregistration;

import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;

/// The kind MutatingAdmissionPolicyBinding of `admissionregistration.k8s.io/v1`.
public final class MutatingAdmissionPolicyBindingKind {
  private MutatingAdmissionPolicyBindingKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "admissionregistration.k8s.io/v1",
            "MutatingAdmissionPolicyBinding",
            "mutatingadmissionpolicybindings")
        .categories("api-extensions")
        .traits(KindTraits.plain().withGeneration("spec").withResourceVersionRequired())
        .allowUnqualifiedFinalizers()
        .metadataChecks("", AS_NEW)
        .rules(PolicyBindingRules.MUTATING)
        .warnings(StaticNames.WARNINGS)
        .table(MutatingAdmissionPolicyBindingKind.class, AdmissionCells::policyBinding);
  }
}
