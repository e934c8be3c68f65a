package io.binnacle.cel.value;

import java.util.ArrayList;
import java.util.List;

/// A map, or an object with fields. A value is an error if it comes from an object and does not fit
/// its schema.
public abstract non-sealed class CelMap implements CelValue {
  /// What [#find] returns for a key that is not in the map.
  public static final CelValue ABSENT = new CelError("no such key");

  public abstract int size();

  /// Returns the value of a key, [#ABSENT] or an error.
  public abstract CelValue find(CelValue key);

  public abstract List<CelValue> keys();

  /// Returns the result of the function `size`.
  public CelValue count() {
    return new CelInt(size());
  }

  /// Returns the value of a key; an error if it is absent.
  @SuppressWarnings("ReferenceEquality")
  public CelValue get(CelValue key) {
    CelValue value = find(key);
    return value == ABSENT ? CelError.noKey(key) : value;
  }

  @Override
  public String typeName() {
    return "map";
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public CelValue equalTo(CelValue other) {
    if (!(other instanceof CelMap map) || size() != map.size()) {
      return CelBool.FALSE;
    }
    for (CelValue key : keys()) {
      CelValue otherValue = map.find(key);
      if (otherValue == ABSENT || CelValue.equal(find(key), otherValue) == CelBool.FALSE) {
        return CelBool.FALSE;
      }
    }
    return CelBool.TRUE;
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public CelValue contains(CelValue key) {
    return CelBool.of(find(key) != ABSENT);
  }

  @Override
  public long length() {
    return size();
  }

  @Override
  public String toString() {
    List<String> entries = new ArrayList<>();
    for (CelValue key : keys()) {
      entries.add(key + ": " + get(key));
    }
    return "{" + String.join(", ", entries) + "}";
  }
}
