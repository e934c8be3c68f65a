package io.binnacle.apis.admissionregistration;

import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;

/// The kind MutatingAdmissionPolicy of `admissionregistration.k8s.io/v1`.
public final class MutatingAdmissionPolicyKind {
  private MutatingAdmissionPolicyKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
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
        .warnings(StaticNames.WARNINGS)
        .table(
            MutatingAdmissionPolicyKind.class, o -> AdmissionCells.admissionPolicy(o, "mutations"));
  }
}
