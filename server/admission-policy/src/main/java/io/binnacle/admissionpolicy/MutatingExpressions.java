package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// The compiled expressions of a MutatingAdmissionPolicy. Immutable and thread-safe.
///
/// @param isReinvoked whether the policy is evaluated again when the object is changed after it
///   (`reinvocationPolicy: IfNeeded`)
record MutatingExpressions(
    SharedExpressions shared, List<PolicyMutation> mutations, boolean isReinvoked) {

  /// A change of the object.
  sealed interface PolicyMutation {
    CompiledExpression expression();
  }

  /// @param expression makes a list of `JSONPatch`
  record JsonPatchMutation(CompiledExpression expression) implements PolicyMutation {}

  /// @param expression makes an `Object` with the fields to set
  record ApplyMutation(CompiledExpression expression) implements PolicyMutation {}

  private static final BoundedCache<CompiledPolicyKey, MutatingExpressions> SHARED =
      BoundedCache.whileReferenced();

  /// Compiles the `spec` of a policy, unless the same one is in use in this process.
  static MutatingExpressions of(KubernetesVersion version, ObjectValue spec) {
    return SHARED.getWithoutWaiting(
        CompiledPolicyKey.of(version, spec), () -> compile(version, spec));
  }

  private static MutatingExpressions compile(KubernetesVersion version, ObjectValue spec) {
    ExpressionCompiler compiler = new ExpressionCompiler(version, spec);
    List<PolicyMutation> mutations = new ArrayList<>();
    for (ObjectValue mutation : spec.objects("mutations")) {
      mutation
          .object("jsonPatch")
          .map(patch -> compiler.compilePatch(patch, "list(JSONPatch)"))
          .ifPresent(expression -> mutations.add(new JsonPatchMutation(expression)));
      mutation
          .object("applyConfiguration")
          .map(configuration -> compiler.compilePatch(configuration, "Object"))
          .ifPresent(expression -> mutations.add(new ApplyMutation(expression)));
    }
    return new MutatingExpressions(
        compiler.shared(),
        List.copyOf(mutations),
        spec.text("reinvocationPolicy").filter("IfNeeded"::equals).isPresent());
  }
}
