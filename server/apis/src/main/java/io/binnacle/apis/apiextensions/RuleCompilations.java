package io.binnacle.apis.apiextensions;

import io.binnacle.apis.validation.StoredExpressions;
import io.binnacle.cel.Compilation;
import io.binnacle.cel.DeclaredType;
import io.binnacle.cel.Environment;
import io.binnacle.cel.ValidationRuleEnvironments;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.HashMap;
import java.util.Map;

/// Compiles the CEL expressions of a CustomResourceDefinition, each only once: several versions of
/// a CRD, and several fields with the same Go type, have the same schemas with the same rules.
/// Confined to one thread.
final class RuleCompilations {
  /// The maximum number of compilations in memory. Usual CRDs have fewer, but one that is as large
  /// as a request may be could have a hundred times as many.
  private static final int MAX_COMPILATIONS = 1_000;

  private final KubernetesVersion version;
  private final StoredExpressions stored;
  private final Map<Variables, Environment> environments = new HashMap<>();
  private final Map<Expression, Compilation> compilations = new HashMap<>();

  /// The variables of an expression.
  ///
  /// @param self the type of the value to validate
  /// @param optionalOldSelf whether the value before an update is optional
  record Variables(DeclaredType self, boolean optionalOldSelf) {}

  private record Expression(Environment environment, String text) {}

  RuleCompilations(KubernetesVersion version, StoredExpressions stored) {
    this.version = version;
    this.stored = stored;
  }

  Compilation compile(String text, Variables variables) {
    if (compilations.size() >= MAX_COMPILATIONS) {
      environments.clear();
      compilations.clear();
    }
    // The key contains the environment instead of the variables, so that large types are compared
    // only once.
    Environment environment =
        environments.computeIfAbsent(
            variables, v -> ValidationRuleEnvironments.of(version, v.self(), v.optionalOldSelf()));
    return compilations.computeIfAbsent(
        new Expression(environment, text),
        _ -> environment.compileSubmitted(text, stored::contains));
  }
}
