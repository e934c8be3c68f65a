package io.binnacle.apis.validation;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Converts an object to the Go struct of Kubernetes' internal API types, as kube-apiserver prints
/// it in error messages: all fields, in Go's order and by their Go names. Pure.
///
/// Fields are listed as `name,other=GoName,third?,fourth#,fifth!`. An absent field becomes null
/// with `?`, zero with `#`, false with `!`, and an empty string otherwise.
public final class GoStruct {
  private GoStruct() {}

  /// @param fields the fields, in the notation above
  public static ObjectValue of(ObjectValue object, String fields) {
    ObjectValue.Builder struct = ObjectValue.builder();
    for (String field : fields.split(",", -1)) {
      char mark = field.charAt(field.length() - 1);
      String withoutMark = "?#!".indexOf(mark) < 0 ? field : field.substring(0, field.length() - 1);
      String[] names = withoutMark.split("=", -1);
      Value absent =
          switch (mark) {
            case '?' -> NullValue.NULL;
            case '#' -> NumberValue.of(0);
            case '!' -> BoolValue.FALSE;
            default -> Value.of("");
          };
      String goName = names.length > 1 ? names[1] : capitalized(names[0]);
      struct.put(goName, member(object, names[0]).orElse(absent));
    }
    return struct.build();
  }

  private static Optional<Value> member(ObjectValue object, String name) {
    return object.get(name).filter(value -> !(value instanceof NullValue));
  }

  private static String capitalized(String name) {
    return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
  }

  /// Returns a field converted to a Go struct, or null if it is absent.
  public static Value structOrNull(ObjectValue object, String name, String fields) {
    return object.object(name).<Value>map(o -> of(o, fields)).orElse(NullValue.NULL);
  }

  /// Returns a field unchanged, or null if it is absent.
  public static Value fieldOrNull(ObjectValue object, String name) {
    return member(object, name).orElse(NullValue.NULL);
  }

  /// Returns the struct with one of its members converted by `operator`; unchanged if the member is
  /// absent.
  public static ObjectValue convertMember(
      ObjectValue struct, String name, UnaryOperator<ObjectValue> operator) {
    return struct.object(name).map(o -> struct.with(name, operator.apply(o))).orElse(struct);
  }

  /// Returns the struct with the items of one of its lists converted by `operator`; unchanged if
  /// the list is absent.
  public static ObjectValue convertItems(
      ObjectValue struct, String name, UnaryOperator<ObjectValue> operator) {
    return fieldOrNull(struct, name) instanceof ListValue items
        ? struct.with(
            name,
            new ListValue(
                items.stream()
                    .map(
                        i ->
                            i instanceof ObjectValue o ? (Value) operator.apply(o) : NullValue.NULL)
                    .toList()))
        : struct;
  }
}
