package io.binnacle.cel.value;

import io.binnacle.apimachinery.hash.HashTables;
import java.util.Map;

/// An object that an expression creates by the name of its type: a part of a patch, such as
/// `Object{spec: Object.spec{replicas: 1}}` or `JSONPatch{op: "remove", path: "/spec"}`.
public final class CreatedObject extends OpaqueValue<Map<String, CelValue>> {
  public CreatedObject(String type, Map<String, CelValue> fields) {
    super(type, HashTables.copyOf(fields));
  }

  public Map<String, CelValue> fields() {
    return content();
  }

  @Override
  protected boolean sameAs(OpaqueValue<Map<String, CelValue>> other) {
    return typeName().equals(other.typeName()) && super.sameAs(other);
  }

  @Override
  public boolean isZero() {
    return fields().isEmpty();
  }

  @Override
  public String toString() {
    return typeName() + fields();
  }
}
