package io.binnacle.cel.step;

import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.CreatedMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Creates a map.
public record NewMap(List<Entry> entries) implements Step {
  private static final int COST = 30;

  /// @param isOptional whether the entry is left out if it has no value, written `{?key: value}`
  public record Entry(Step key, Step value, boolean isOptional) {}

  @Override
  public CelValue evaluate(Frame frame) {
    CelValue map = map(frame);
    frame.charge(COST);
    return map;
  }

  private CelValue map(Frame frame) {
    Map<CelValue, CelValue> values = LinkedHashMap.newLinkedHashMap(entries.size());
    for (Entry entry : entries) {
      CelValue key = entry.key.evaluate(frame);
      if (key instanceof CelError) {
        return key;
      }
      CelValue value = entry.value.evaluate(frame);
      if (value instanceof CelError) {
        return value;
      }
      if (!entry.isOptional) {
        values.put(key, value);
      } else if (!(value instanceof CelOptional optional)) {
        return notOptional(key, value);
      } else if (optional.hasValue()) {
        values.put(key, optional.value());
      } else {
        values.remove(key);
      }
    }
    return CreatedMap.of(values);
  }

  static CelError notOptional(Object key, CelValue value) {
    return new CelError(
        "cannot initialize optional entry '" + key + "' from non-optional value " + value);
  }
}
