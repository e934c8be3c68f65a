package io.binnacle.kernel.apis.admissionregistration;

import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.kernel.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.table.AdmissionCells;
import io.binnacle.kernel.validation.registration.PolicyBindingRules;

/// The kind MutatingAdmissionPolicyBinding of `admissionregistration.k8s.io/v1`.
public final class MutatingAdmissionPolicyBindingKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.clusterScoped(
              "admissionregistration.k8s.io/v1",
              "MutatingAdmissionPolicyBinding",
              "mutatingadmissionpolicybindings")
          .categories("api-extensions")
          .traits(KindTraits.plain().withGeneration("spec").withResourceVersionRequired())
          .allowUnqualifiedFinalizers()
          .metadataChecks("", AS_NEW)
          .rules(PolicyBindingRules.MUTATING)
          .table(MutatingAdmissionPolicyBindingKind.class, AdmissionCells::policyBinding)
          .build();

  private MutatingAdmissionPolicyBindingKind() {}
}
