package io.binnacle.apimachinery.schema;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;

/// Names the type of a JSON value as Go's `json.UnmarshalTypeError` does.
public final class JsonTypeName {
  private JsonTypeName() {}

  public static String of(Value value) {
    return switch (value) {
      case ObjectValue _ -> "object";
      case ListValue _ -> "array";
      case TextValue _ -> "string";
      case NumberValue _ -> "number";
      case BoolValue _ -> "bool";
      case NullValue _ -> "null";
    };
  }
}
