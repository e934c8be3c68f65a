package io.binnacle.kernel.apis.admissionregistration;

import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_NEW;
import static io.binnacle.kernel.defaults.TypeDefault.constant;

import io.binnacle.kernel.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.table.AdmissionCells;
import io.binnacle.kernel.validation.registration.AdmissionPolicyRules;

/// The kind MutatingAdmissionPolicy of `admissionregistration.k8s.io/v1`.
public final class MutatingAdmissionPolicyKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.clusterScoped(
              "admissionregistration.k8s.io/v1",
              "MutatingAdmissionPolicy",
              "mutatingadmissionpolicies")
          .categories("api-extensions")
          .traits(KindTraits.plain().withGeneration("spec").withResourceVersionRequired())
          .defaults(
              constant(
                  "admissionregistration.v1.MutatingAdmissionPolicySpec", "failurePolicy", "Fail"))
          .allowUnqualifiedFinalizers()
          .metadataChecks("", AS_NEW)
          .rules(AdmissionPolicyRules.MUTATING)
          .table(
              MutatingAdmissionPolicyKind.class,
              o -> AdmissionCells.admissionPolicy(o, "mutations"))
          .build();

  private MutatingAdmissionPolicyKind() {}
}
