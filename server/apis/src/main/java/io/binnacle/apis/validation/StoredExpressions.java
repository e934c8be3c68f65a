package io.binnacle.apis.validation;

import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The CEL expressions of a stored object. An update can keep them even if they call functions that
/// new expressions cannot call yet. Thread-safe.
public final class StoredExpressions {
  /// For the creation of an object.
  public static final StoredExpressions NONE = new StoredExpressions(ObjectValue.empty());

  private static final Set<String> FIELDS =
      Set.of("expression", "messageExpression", "rule", "valueExpression");

  private final Lazy<Set<String>> expressions;

  public StoredExpressions(ObjectValue stored) {
    expressions = new Lazy<>(() -> find(stored));
  }

  public boolean contains(String expression) {
    return expressions.get().contains(expression.strip());
  }

  private static Set<String> find(ObjectValue stored) {
    Set<String> found = new HashSet<>();
    Deque<Value> pending = new ArrayDeque<>(List.of(stored));
    while (!pending.isEmpty()) {
      Value value = pending.pop();
      if (value instanceof ListValue list) {
        pending.addAll(list.items());
      } else if (value instanceof ObjectValue object) {
        for (int i = 0; i < object.size(); i++) {
          if (FIELDS.contains(object.nameAt(i)) && object.valueAt(i) instanceof TextValue text) {
            found.add(text.text().strip());
          } else {
            pending.add(object.valueAt(i));
          }
        }
      }
    }
    return found;
  }
}
