package io.binnacle.apimachinery.value;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// Changes of objects in JSON.
public final class ObjectValues {
  private ObjectValues() {}

  /// Returns `object` with the field `name` of `from`, or without this field if `from` lacks it.
  public static ObjectValue copyMember(ObjectValue object, ObjectValue from, String name) {
    Optional<Value> value = from.get(name);
    return value.isPresent() ? object.with(name, value.get()) : object.without(name);
  }

  /// Calls [#copyMember] for each name.
  public static ObjectValue copyMembers(ObjectValue object, ObjectValue from, List<String> names) {
    ObjectValue result = object;
    for (String name : names) {
      result = copyMember(result, from, name);
    }
    return result;
  }
}
