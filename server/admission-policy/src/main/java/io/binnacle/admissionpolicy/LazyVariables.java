package io.binnacle.admissionpolicy;

import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.EscapedName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/// The value of `variables`: evaluates each variable of a policy when an expression first reads it.
/// Confined to one thread.
final class LazyVariables extends CelMap {
  private final Map<String, CompiledExpression> definitions;
  private final BiFunction<String, CompiledExpression, CelValue> evaluation;
  private final Map<String, CelValue> values = new HashMap<>();

  /// @param definitions the expressions of the variables by name
  /// @param evaluation evaluates a variable, given its name and its expression
  LazyVariables(
      Map<String, CompiledExpression> definitions,
      BiFunction<String, CompiledExpression, CelValue> evaluation) {
    this.definitions = definitions;
    this.evaluation = evaluation;
  }

  @Override
  public int size() {
    return definitions.size();
  }

  @Override
  public CelValue find(CelValue key) {
    if (!(key instanceof CelString(String identifier))) {
      return CelError.NO_OVERLOAD;
    }
    Optional<String> name = EscapedName.property(identifier);
    CompiledExpression definition = name.isEmpty() ? null : definitions.get(name.get());
    if (name.isEmpty() || definition == null) {
      return ABSENT;
    }
    return value(name.get(), definition);
  }

  private CelValue value(String name, CompiledExpression definition) {
    CelValue value = values.get(name);
    if (value == null) {
      // Validation allows two variables with the same name, where the second refers to the first.
      // Only the second is in `definitions`, so it would refer to itself without end.
      values.put(name, new CelError("variable refers to itself"));
      value = evaluation.apply(name, definition);
      values.put(name, value);
    }
    return value;
  }

  /// Returns the values, not the names: as upstream, CEL macros such as `all` iterate over the
  /// values of `variables`.
  @Override
  public List<CelValue> keys() {
    return definitions.entrySet().stream()
        .map(definition -> value(definition.getKey(), definition.getValue()))
        .toList();
  }

  @Override
  public CelValue count() {
    return unsupported("size");
  }

  @Override
  public CelValue contains(CelValue key) {
    return CelError.NO_OVERLOAD;
  }

  @Override
  public String typeName() {
    return "kubernetes.variables";
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public CelValue equalTo(CelValue other) {
    return other instanceof LazyVariables ? CelBool.of(this == other) : CelError.NO_OVERLOAD;
  }
}
