package io.binnacle.apis.admissionregistration;

import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;

/// The kinds MutatingAdmissionPolicyBinding and ValidatingAdmissionPolicyBinding of
/// `admissionregistration.k8s.io/v1`.
public final class PolicyBindingKind {
  private PolicyBindingKind() {}

  public static KindBuilder mutating() {
    return definition("MutatingAdmissionPolicyBinding", "mutatingadmissionpolicybindings")
        .rules(PolicyBindingRules.MUTATING);
  }

  public static KindBuilder validating() {
    return definition("ValidatingAdmissionPolicyBinding", "validatingadmissionpolicybindings")
        .rules(PolicyBindingRules.VALIDATING);
  }

  private static KindBuilder definition(String kind, String plural) {
    return KindDefinition.clusterScoped("admissionregistration.k8s.io/v1", kind, plural)
        .categories("api-extensions")
        .traits(KindTraits.plain().withGeneration("spec").withResourceVersionRequired())
        .allowUnqualifiedFinalizers()
        .metadataChecks("", AS_NEW)
        .warnings(StaticNames.WARNINGS)
        .table(PolicyBindingKind.class, AdmissionCells::policyBinding);
  }
}
