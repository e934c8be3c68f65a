package io.binnacle.admission.webhook;

import io.binnacle.apimachinery.schema.JsonTypeName;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads the fields of an object in a webhook's response. The error for a field of a wrong type is
/// that of Go's JSON decoder, which names the Go struct.
///
/// @param struct the name of the Go struct
/// @param path the path of the object with a dot at the end
record TypedFields(ObjectValue object, String struct, String path) {

  /// Returns the text of a field; empty if it is absent or null.
  ///
  /// @param type the field's type in Go
  Optional<String> text(String name, String type) throws CallFailure {
    return field(TextValue.class, name, type).map(TextValue::text);
  }

  boolean flag(String name) throws CallFailure {
    return field(BoolValue.class, name, "bool").filter(BoolValue::flag).isPresent();
  }

  int integer(String name) throws CallFailure {
    Optional<NumberValue.IntegerNumber> integer =
        field(NumberValue.IntegerNumber.class, name, "int32");
    long number = integer.map(NumberValue.IntegerNumber::number).orElse(0L);
    if (number != (int) number) {
      throw wrongType("number " + number, name, "int32");
    }
    return (int) number;
  }

  /// Returns the fields of a nested object; empty if it is absent or null.
  ///
  /// @param type the field's type in Go
  Optional<TypedFields> object(String name, String type) throws CallFailure {
    String structName = type.substring(type.indexOf('.') + 1);
    return field(ObjectValue.class, name, type)
        .map(value -> new TypedFields(value, structName, path + name + "."));
  }

  List<String> texts(String name) throws CallFailure {
    List<String> texts = new ArrayList<>();
    Optional<ListValue> list = field(ListValue.class, name, "[]string");
    for (Value item : list.orElse(ListValue.empty())) {
      texts.add(text(name, item));
    }
    return texts;
  }

  Map<String, String> textsByName(String name) throws CallFailure {
    Map<String, String> texts = new LinkedHashMap<>();
    ObjectValue members =
        field(ObjectValue.class, name, "map[string]string").orElse(ObjectValue.empty());
    for (int i = 0; i < members.size(); i++) {
      texts.put(members.nameAt(i), text(name, members.valueAt(i)));
    }
    return texts;
  }

  /// Returns the objects in a list.
  ///
  /// @param type the type of the items in Go
  List<TypedFields> objects(String name, String type) throws CallFailure {
    List<TypedFields> objects = new ArrayList<>();
    Optional<ListValue> list = field(ListValue.class, name, "[]" + type);
    for (Value item : list.orElse(ListValue.empty())) {
      if (!(item instanceof ObjectValue value)) {
        throw wrongType(item, name, type);
      }
      String structName = type.substring(type.indexOf('.') + 1);
      objects.add(new TypedFields(value, structName, path + name + "."));
    }
    return objects;
  }

  private String text(String name, Value value) throws CallFailure {
    return switch (value) {
      case TextValue text -> text.text();
      case NullValue _ -> "";
      default -> throw wrongType(value, name, "string");
    };
  }

  private <T extends Value> Optional<T> field(Class<T> wanted, String name, String type)
      throws CallFailure {
    Optional<Value> value = object.get(name).filter(present -> present != NullValue.NULL);
    if (value.isPresent() && !wanted.isInstance(value.get())) {
      throw wrongType(value.get(), name, type);
    }
    return value.map(wanted::cast);
  }

  private CallFailure wrongType(Value value, String name, String type) {
    String found =
        value instanceof NumberValue.FloatNumber number
            ? "number " + number.text()
            : JsonTypeName.of(value);
    return wrongType(found, name, type);
  }

  private CallFailure wrongType(String found, String name, String type) {
    return WebhookErrors.unusable(
        "failed to call webhook: json: cannot unmarshal "
            + found
            + " into Go struct field "
            + struct
            + "."
            + path
            + name
            + " of type "
            + type);
  }
}
