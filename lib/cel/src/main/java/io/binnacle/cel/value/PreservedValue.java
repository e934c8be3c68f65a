package io.binnacle.cel.value;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.spi.value.Value;

/// A value whose schema has no `type`, but sets `x-kubernetes-preserve-unknown-fields`. Expressions
/// can only compare it with other values.
public record PreservedValue(Value value) implements CelValue {
  @Override
  public String typeName() {
    return "unknown";
  }

  @Override
  public String toString() {
    return GoValues.format(value);
  }
}
