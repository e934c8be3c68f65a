package io.binnacle.admissionpolicy;

import io.binnacle.cel.value.CelNull;
import io.binnacle.cel.value.CelValue;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.value.ObjectValue;
import java.util.Map;
import java.util.Optional;

/// The parts of a policy that its validations or mutations share. Immutable and thread-safe.
///
/// @param variables the variables by name
/// @param readsNamespace whether any expression reads `namespaceObject`
record SharedExpressions(
    Map<String, CompiledExpression> variables,
    MatchConditionList conditions,
    boolean readsNamespace) {
  /// The highest cost of all validations for one parameter, and of one mutation
  /// (`RuntimeCELCostBudget` upstream).
  static final long BUDGET = 10_000_000;

  /// Returns the value of `namespaceObject`; null if no expression reads it.
  ///
  /// @throws SpiException when the Namespace cannot be read
  CelValue namespace(PolicyRequest request) throws SpiException {
    return readsNamespace
        ? RequestValues.valueOf(request.namespace().map(SharedExpressions::visiblePart))
        : CelNull.NULL;
  }

  private static ObjectValue visiblePart(ObjectValue namespace) {
    return namespace
        .without("apiVersion")
        .without("kind")
        .withoutAt("metadata", "managedFields")
        .withoutAt("metadata", "ownerReferences");
  }

  /// Returns whether a request meets the match conditions.
  ///
  /// @param policy the name of the policy
  /// @param matched the request in the version for which the policy is written
  /// @param parameter the value of `params`
  /// @throws PolicyFailure when the conditions cannot be evaluated
  boolean match(
      String policy,
      PolicyRequest request,
      AdmissionRequest matched,
      Optional<ObjectValue> parameter,
      Authorizer authorizer)
      throws PolicyFailure {
    if (conditions.isEmpty()) {
      return true;
    }
    // Like upstream, `namespaceObject` is null, and `request.resource` is what the client
    // addressed.
    AdmissionRequest original = request.request();
    ExpressionEvaluator.Inputs inputs =
        new ExpressionEvaluator.Inputs(
            new RequestValues(original, matched, original.resource()),
            CelNull.NULL,
            RequestValues.valueOf(parameter),
            Optional.of(authorizer));
    return conditions.match(
        evaluator(request, inputs, MatchConditionList.BUDGET),
        request.context().policyConditions(policy));
  }

  /// Returns the evaluator of expressions of this policy.
  ///
  /// @param budget the highest cost of all together
  ExpressionEvaluator evaluator(
      PolicyRequest request, ExpressionEvaluator.Inputs inputs, long budget) {
    return new ExpressionEvaluator(
        inputs, variables, () -> request.context().remainingTime().isZero(), budget);
  }
}
