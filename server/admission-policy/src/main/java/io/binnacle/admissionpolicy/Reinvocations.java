package io.binnacle.admissionpolicy;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Records which policies the first round of mutating admission has evaluated, and which of them
/// the second round must evaluate again because the object was changed after them. Confined to the
/// thread of the request.
final class Reinvocations {
  private final Set<Invocation> evaluated = new HashSet<>();
  private final Set<Invocation> pending = new HashSet<>();
  private Optional<ObjectValue> output = Optional.empty();

  /// One evaluation of a policy.
  ///
  /// @param parameter the parameter; empty if there is none
  record Invocation(String policy, String binding, Optional<ObjectKey> parameter) {
    static Invocation of(String policy, String binding, Optional<ObjectValue> parameter) {
      return new Invocation(
          policy,
          binding,
          parameter.map(
              object ->
                  new ObjectKey(
                      object.text("metadata", "namespace").orElse(""),
                      object.text("metadata", "name").orElse(""))));
    }
  }

  /// Records the object after the evaluation of all policies.
  void setOutput(Optional<ObjectValue> object) {
    output = object;
  }

  /// Returns whether other plugins have changed the object since [#setOutput].
  boolean isChangedSince(Optional<ObjectValue> object) {
    return !output.equals(object);
  }

  /// Records the evaluation of a policy that must be repeated if the object is changed later.
  void addEvaluated(Invocation invocation) {
    evaluated.add(invocation);
  }

  /// Records that all evaluations so far must be repeated.
  void requireRepetition() {
    pending.addAll(evaluated);
    evaluated.clear();
  }

  boolean isPending(Invocation invocation) {
    return pending.contains(invocation);
  }
}
