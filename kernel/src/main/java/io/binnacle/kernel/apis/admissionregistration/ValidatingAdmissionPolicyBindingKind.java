package io.binnacle.kernel.apis.admissionregistration;

import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.kernel.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.table.AdmissionCells;
import io.binnacle.kernel.validation.registration.PolicyBindingRules;

/// The kind ValidatingAdmissionPolicyBinding of `admissionregistration.k8s.io/v1`.
public final class ValidatingAdmissionPolicyBindingKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.clusterScoped(
              "admissionregistration.k8s.io/v1",
              "ValidatingAdmissionPolicyBinding",
              "validatingadmissionpolicybindings")
          .categories("api-extensions")
          .traits(KindTraits.plain().withGeneration("spec").withResourceVersionRequired())
          .allowUnqualifiedFinalizers()
          .metadataChecks("", AS_NEW)
          .rules(PolicyBindingRules.VALIDATING)
          .table(ValidatingAdmissionPolicyBindingKind.class, AdmissionCells::policyBinding)
          .build();

  private ValidatingAdmissionPolicyBindingKind() {}
}
