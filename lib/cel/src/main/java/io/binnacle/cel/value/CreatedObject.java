package io.binnacle.cel.value;

import io.binnacle.apimachinery.hash.HashTables;
import java.util.Map;

/// An object that an expression creates by the name of its type: a part of a patch, such as
/// `Object{spec: Object.spec{replicas: 1}}` or `JSONPatch{op: "remove", path: "/spec"}`.
public final class CreatedObject extends OpaqueValue {
  private final String type;
  private final Map<String, CelValue> fields;

  public CreatedObject(String type, Map<String, CelValue> fields) {
    this.type = type;
    this.fields = HashTables.copyOf(fields);
  }

  public Map<String, CelValue> fields() {
    return fields;
  }

  @Override
  public String typeName() {
    return type;
  }

  @Override
  protected boolean sameAs(OpaqueValue other) {
    return type.equals(other.typeName()) && fields.equals(((CreatedObject) other).fields);
  }

  @Override
  public boolean isZero() {
    return fields.isEmpty();
  }

  @Override
  public String toString() {
    return type + fields;
  }
}
