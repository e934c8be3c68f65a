package io.binnacle.admissionpolicy;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// An admission policy with its bindings. Immutable and thread-safe.
///
/// @param criteria the `matchConstraints`
/// @param parameterKind the `paramKind`; empty if the policy has no parameters
/// @param ignoresFailures whether the `failurePolicy` is `Ignore`
/// @param expressions the compiled expressions
/// @param <E> the type of the compiled expressions
record BoundPolicy<E>(
    String name,
    MatchCriteria criteria,
    Optional<GroupVersionKind> parameterKind,
    boolean ignoresFailures,
    E expressions,
    List<PolicyBinding> bindings) {

  static <E> BoundPolicy<E> of(ObjectValue policy, E expressions, List<PolicyBinding> bindings) {
    return new BoundPolicy<>(
        policy.text("metadata", "name").orElse(""),
        MatchCriteria.of(policy.object("spec", "matchConstraints").orElse(ObjectValue.empty())),
        policy.object("spec").flatMap(BoundPolicy::parameterKindOf),
        policy.text("spec", "failurePolicy").filter("Ignore"::equals).isPresent(),
        expressions,
        bindings);
  }

  static Optional<GroupVersionKind> parameterKindOf(ObjectValue spec) {
    return spec.object("paramKind")
        .map(
            kind ->
                GroupVersionKind.of(
                    kind.text("apiVersion").orElse(""), kind.text("kind").orElse("")));
  }
}
