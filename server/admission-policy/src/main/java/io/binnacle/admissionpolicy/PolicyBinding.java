package io.binnacle.admissionpolicy;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// A ValidatingAdmissionPolicyBinding or MutatingAdmissionPolicyBinding. Immutable and thread-safe.
///
/// @param criteria the requests for which the binding holds; empty if all that its policy matches
/// @param parameters where the parameters of the policy are; empty if it has none
/// @param actions the `validationActions`
record PolicyBinding(
    String name,
    String policy,
    Optional<MatchCriteria> criteria,
    Optional<ParameterReference> parameters,
    List<String> actions) {

  static PolicyBinding of(ObjectValue binding) {
    return new PolicyBinding(
        binding.text("metadata", "name").orElse(""),
        binding.text("spec", "policyName").orElse(""),
        binding.object("spec", "matchResources").map(MatchCriteria::of),
        binding.object("spec", "paramRef").map(ParameterReference::of),
        binding.texts("spec", "validationActions"));
  }
}
