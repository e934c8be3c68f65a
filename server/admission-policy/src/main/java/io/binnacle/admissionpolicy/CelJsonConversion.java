package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelBytes;
import io.binnacle.cel.value.CelDouble;
import io.binnacle.cel.value.CelDuration;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelNull;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelTimestamp;
import io.binnacle.cel.value.CelUint;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.CreatedObject;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;

/// Converts the results of the CEL expressions in MutatingAdmissionPolicies to JSON. Pure.
enum CelJsonConversion {
  /// For `applyConfiguration`: integers stay numbers.
  APPLY_CONFIGURATION,
  /// For `jsonPatch`: integers that a double cannot represent become strings, as in the JSON format
  /// of protobuf.
  JSON_PATCH;

  /// The smallest positive integer that a double cannot distinguish from the next one.
  private static final long FIRST_INEXACT = 1L << 53;

  /// Returns a value as JSON.
  ///
  /// @throws PolicyFailure when JSON cannot express it
  Value toJson(CelValue value) throws PolicyFailure {
    return switch (value) {
      case CelNull _ -> NullValue.NULL;
      case CelBool flag -> Value.of(flag == CelBool.TRUE);
      case CelInt(long number) when staysNumber(number) -> NumberValue.of(number);
      case CelUint(long number) when number >= 0 && staysNumber(number) -> NumberValue.of(number);
      case CelDouble(double number)
          when number == Math.rint(number) && Math.abs(number) < FIRST_INEXACT ->
          NumberValue.of((long) number);
      case CelDouble(double number) when Double.isFinite(number) -> NumberValue.of(number);
      case CelBytes bytes ->
          new TextValue(Base64.getEncoder().encodeToString(bytes.value().toArray()));
      case CelString _, CelInt _, CelUint _, CelDouble _, CelTimestamp _, CelDuration _ ->
          new TextValue(value.toString());
      case CelList list -> {
        List<Value> items = new ArrayList<>(list.size());
        for (int i = 0; i < list.size(); i++) {
          items.add(toJson(list.get(i)));
        }
        yield new ListValue(items);
      }
      case CelMap map -> {
        ObjectValue.Builder members = ObjectValue.builder(map.size());
        for (CelValue key : map.keys()) {
          if (!(key instanceof CelString(String name))) {
            throw new PolicyFailure(
                "map key " + FieldError.quote(key.toString()) + " is not a string");
          }
          members.append(name, toJson(map.get(key)));
        }
        yield members.build();
      }
      case CreatedObject object -> toJson(object);
      default -> throw new PolicyFailure("a " + value.typeName() + " cannot be converted to JSON");
    };
  }

  private boolean staysNumber(long number) {
    return this == APPLY_CONFIGURATION || (number > -FIRST_INEXACT && number < FIRST_INEXACT);
  }

  /// Returns an object as JSON, with its fields sorted by name.
  ObjectValue toJson(CreatedObject object) throws PolicyFailure {
    ObjectValue.Builder members = ObjectValue.builder(object.fields().size());
    for (var field : new TreeMap<>(object.fields()).entrySet()) {
      members.append(field.getKey(), toJson(field.getValue()));
    }
    return members.build();
  }

  /// Checks that each object in a value has the name of the type that its place requires:
  /// `Object.spec` for the field `spec` of an `Object`.
  ///
  /// @throws PolicyFailure with all wrong names
  static void checkTypeNames(CreatedObject object) throws PolicyFailure {
    List<String> errors = new ArrayList<>();
    findWrongTypeNames(object, object.typeName(), errors);
    if (!errors.isEmpty()) {
      throw new PolicyFailure("type mismatch: " + String.join("\n", errors));
    }
  }

  private static void findWrongTypeNames(CelValue value, String expected, List<String> errors) {
    switch (value) {
      case CreatedObject object -> {
        if (!object.typeName().equals(expected)) {
          errors.add(
              "unexpected type name "
                  + FieldError.quote(object.typeName())
                  + ", expected "
                  + FieldError.quote(expected)
                  + ", which matches field name path from root Object type");
        }
        new TreeMap<>(object.fields())
            .forEach((name, field) -> findWrongTypeNames(field, expected + "." + name, errors));
      }
      case CelList list -> {
        for (int i = 0; i < list.size(); i++) {
          findWrongTypeNames(list.get(i), expected, errors);
        }
      }
      case CelMap map ->
          map.keys().forEach(key -> findWrongTypeNames(map.get(key), expected, errors));
      default -> {}
    }
  }
}
