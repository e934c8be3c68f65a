package io.binnacle.apis.defaults;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.function.Predicate;

/// Tests whether fields are unset, as Go sees them, and adds missing ones. Pure.
public final class MissingFields {
  private MissingFields() {}

  /// Adds the fields of `source` that `object` lacks.
  public static ObjectValue add(ObjectValue object, ObjectValue source) {
    return add(object, source, _ -> true);
  }

  /// Adds the fields of `source` that `object` lacks and whose names match.
  public static ObjectValue add(ObjectValue object, ObjectValue source, Predicate<String> matches) {
    ObjectValue.Builder filled = ObjectValue.builder(object.size() + source.size()).putAll(object);
    for (int i = 0; i < source.size(); i++) {
      String name = source.nameAt(i);
      if (!object.has(name) && matches.test(name)) {
        filled.append(name, source.valueAt(i));
      }
    }
    return filled.size() == object.size() ? object : filled.build();
  }

  /// Adds a field unless the object has it.
  public static ObjectValue add(ObjectValue object, String field, Value value) {
    return object.has(field) ? object : object.with(field, value);
  }

  /// Returns whether a field is set, even if to a zero value.
  static boolean isSet(ObjectValue object, String field) {
    return object.get(field).filter(value -> value != NullValue.NULL).isPresent();
  }

  /// Returns whether a field is absent or has its type's zero value.
  public static boolean isZero(ObjectValue object, String field) {
    return object
        .get(field)
        .map(
            value ->
                switch (value) {
                  case TextValue text -> text.text().isEmpty();
                  case NumberValue number -> number.asDouble() == 0;
                  case BoolValue flag -> flag == BoolValue.FALSE;
                  case ListValue list -> list.isEmpty();
                  case ObjectValue members -> members.isEmpty();
                  case NullValue none -> true;
                })
        .orElse(true);
  }
}
