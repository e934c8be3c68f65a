package io.binnacle.cel.step;

import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.CreatedObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Creates an object of a named type, such as `JSONPatch{op: "remove", path: "/spec"}`.
public record NewObject(String type, List<Field> fields) implements Step {
  private static final int COST = 40;

  /// @param isOptional whether the field is left out if it has no value
  public record Field(String name, Step value, boolean isOptional) {}

  @Override
  public CelValue evaluate(Frame frame) {
    CelValue object = object(frame);
    frame.charge(COST);
    return object;
  }

  private CelValue object(Frame frame) {
    Map<String, CelValue> values = HashMap.newHashMap(fields.size());
    for (Field field : fields) {
      CelValue value = field.value.evaluate(frame);
      if (value instanceof CelError) {
        return value;
      }
      if (!field.isOptional) {
        values.put(field.name, value);
      } else if (!(value instanceof CelOptional optional)) {
        return NewMap.notOptional(field.name, value);
      } else if (optional.hasValue()) {
        values.put(field.name, optional.value());
      }
    }
    return new CreatedObject(type, values);
  }
}
