package io.binnacle.kinds.quota;

import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// A scope of a ResourceQuota: a condition that objects must meet to be counted.
///
/// @param name the scope, e.g. `PriorityClass`
/// @param operator `Exists`, `DoesNotExist`, `In` or `NotIn`
/// @param values the operands of `In` and `NotIn`
public record QuotaScope(String name, String operator, List<String> values) {
  private static final String EXISTS = "Exists";

  /// Returns the scopes of a ResourceQuota; an object must match all of them.
  public static List<QuotaScope> ofQuota(ObjectValue quota) {
    List<QuotaScope> scopes = new ArrayList<>();
    for (String name : quota.texts("spec", "scopes")) {
      scopes.add(new QuotaScope(name, EXISTS, List.of()));
    }
    for (ObjectValue expression : quota.objects("spec", "scopeSelector", "matchExpressions")) {
      scopes.add(QuotaScope.of(expression));
    }
    return scopes;
  }

  private static QuotaScope of(ObjectValue expression) {
    return new QuotaScope(
        expression.text("scopeName").orElse(""),
        expression.text("operator").orElse(""),
        expression.texts("values"));
  }

  /// Whether the scope matches an object with these classes, e.g. its priority class; the list is
  /// empty if the object has none.
  boolean matches(Collection<String> classes) {
    if (classes.isEmpty()) {
      return operator.equals("DoesNotExist") || operator.equals("NotIn");
    }
    return classes.stream().anyMatch(this::matches);
  }

  private boolean matches(String found) {
    return switch (operator) {
      case EXISTS -> true;
      case "In" -> values.contains(found);
      case "NotIn" -> !values.contains(found);
      default -> false;
    };
  }
}
