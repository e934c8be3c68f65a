package io.binnacle.cel.value;

import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A JSON object with a schema. If the schema specifies fields, expressions use their escaped
/// names, and a field that is null counts as absent.
final class TypedObject extends CelMap {
  private final ObjectValue members;
  private final ValueSchema schema;

  TypedObject(ObjectValue members, ValueSchema schema) {
    this.members = members;
    this.schema = schema;
  }

  ObjectValue members() {
    return members;
  }

  private boolean hasFields() {
    return schema.kind() == ValueSchema.Kind.OBJECT;
  }

  @Override
  public int size() {
    return members.size();
  }

  @Override
  public CelValue find(CelValue key) {
    if (!(key instanceof CelString(String identifier))) {
      return CelError.NO_OVERLOAD;
    }
    Optional<String> name =
        hasFields() ? EscapedName.property(identifier) : Optional.of(identifier);
    if (name.isEmpty()) {
      return ABSENT;
    }
    Optional<Value> value = members.get(name.get());
    if (value.isEmpty() || (hasFields() && value.get() == NullValue.NULL)) {
      return ABSENT;
    }
    Optional<ValueSchema> inner = schema.memberSchema(name.get());
    return inner.isEmpty() ? ABSENT : inner.get().toCelValue(value.get());
  }

  /// Returns the keys that the schema specifies. Like upstream, adds a null for each other key.
  @Override
  public List<CelValue> keys() {
    List<CelValue> keys = new ArrayList<>(members.size());
    for (int i = 0; i < members.size(); i++) {
      String name = members.nameAt(i);
      if (schema.memberSchema(name).isPresent()) {
        keys.add(new CelString(hasFields() ? EscapedName.of(name).orElse(name) : name));
      }
    }
    while (keys.size() < members.size()) {
      keys.add(CelNull.NULL);
    }
    return keys;
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public CelValue contains(CelValue key) {
    CelValue value = find(key);
    return value instanceof CelError && value != ABSENT ? value : CelBool.of(value != ABSENT);
  }

  /// Compares fields as CEL values if the schema specifies them, and as JSON values if not. A field
  /// that the schema does not specify may be absent from the other object.
  @Override
  @SuppressWarnings("ReferenceEquality")
  public CelValue equalTo(CelValue other) {
    if (!(other instanceof CelMap map)) {
      return CelError.NO_OVERLOAD;
    }
    if (size() != map.size()) {
      return CelBool.FALSE;
    }
    for (int i = 0; i < members.size(); i++) {
      String name = members.nameAt(i);
      if (schema.memberSchema(name).isPresent()) {
        CelString key = new CelString(name);
        CelValue value = find(key);
        CelValue otherValue = map.find(key);
        if ((value == ABSENT) != (otherValue == ABSENT)) {
          return CelBool.FALSE;
        }
        CelValue equal = value == ABSENT ? CelBool.TRUE : value.equalTo(otherValue);
        if (equal != CelBool.TRUE) {
          return equal;
        }
      } else if (!(other instanceof TypedObject object)) {
        return CelError.NO_OVERLOAD;
      } else if (object.members.has(name)
          && !object.members.get(name).equals(Optional.of(members.valueAt(i)))) {
        return CelBool.FALSE;
      }
    }
    return CelBool.TRUE;
  }
}
