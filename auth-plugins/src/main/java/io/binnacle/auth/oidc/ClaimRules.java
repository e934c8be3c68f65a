package io.binnacle.auth.oidc;

import io.binnacle.spi.expression.Expression;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The rules that map the claims of a token to a user and validate both, with compiled expressions.
/// Immutable.
///
/// @param requiredClaims claims that must have these values
/// @param claimConditions conditions that the claims must meet
/// @param userConditions conditions that the user must meet
record ClaimRules(
    Source username,
    Source groups,
    Source uid,
    List<Extra> extra,
    Map<String, String> requiredClaims,
    List<Condition> claimConditions,
    List<Condition> userConditions) {

  /// Where an attribute of the user comes from.
  ///
  /// @param claim empty if the attribute comes from an expression, or is not mapped
  /// @param expression the compiled expression; empty if the attribute comes from a claim
  record Source(String claim, String prefix, Optional<Expression> expression) {}

  /// An entry of the user's `extra`.
  record Extra(String key, Expression value) {}

  /// @param message is logged if the condition is false
  record Condition(Expression expression, String message) {}
}
