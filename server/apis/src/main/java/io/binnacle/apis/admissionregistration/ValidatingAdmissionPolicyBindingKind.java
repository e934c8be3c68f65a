package io.binnacle.apis.admissionregistration;

import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;

/// The kind ValidatingAdmissionPolicyBinding of `admissionregistration.k8s.io/v1`.
public final class ValidatingAdmissionPolicyBindingKind {
  private ValidatingAdmissionPolicyBindingKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "admissionregistration.k8s.io/v1",
            "ValidatingAdmissionPolicyBinding",
            "validatingadmissionpolicybindings")
        .categories("api-extensions")
        .traits(KindTraits.plain().withGeneration("spec").withResourceVersionRequired())
        .allowUnqualifiedFinalizers()
        .metadataChecks("", AS_NEW)
        .rules(PolicyBindingRules.VALIDATING)
        .warnings(StaticNames.WARNINGS)
        .table(ValidatingAdmissionPolicyBindingKind.class, AdmissionCells::policyBinding);
  }
}
