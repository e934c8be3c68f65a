package io.binnacle.structural;

import io.binnacle.cel.step.Evaluator;
import java.util.Optional;

/// A rule in `x-kubernetes-validations`, compiled.
///
/// @param compileResult the expression, ready to evaluate, or why it cannot be evaluated
/// @param usesOldSelf whether the expression compares with the old value
/// @param hasOptionalOldSelf whether `oldSelf` is an optional value, so that the rule is evaluated
///   for new values too
/// @param text how the errors of a failed evaluation name the rule: its `message` or its expression
/// @param message the message for values that violate the rule, unless `messageExpression` returns
///   one
/// @param messageExpression returns the message; empty if there is none or it cannot be compiled
/// @param messageExpressionText the source of `messageExpression`
/// @param fieldPath the path from the value to the field that errors name; empty for the value
///   itself
/// @param reason the type of the errors; empty for the default one
record ValidationRule(
    CompileResult compileResult,
    boolean usesOldSelf,
    boolean hasOptionalOldSelf,
    String text,
    String message,
    Optional<Evaluator> messageExpression,
    String messageExpressionText,
    String fieldPath,
    String reason) {

  /// The result of compiling a rule.
  sealed interface CompileResult {
    record Success(Evaluator evaluator) implements CompileResult {}

    /// Occurs only for rules that an earlier release accepted: CustomResourceDefinitions are
    /// validated with the same compiler.
    ///
    /// @param error the message that the errors of all objects have
    record Failure(String error) implements CompileResult {}
  }
}
