package io.binnacle.cel.library;

import io.binnacle.apimachinery.value.TextSearch;
import io.binnacle.cel.library.Implementation.Binary;
import io.binnacle.cel.library.Implementation.Unary;
import io.binnacle.cel.library.Implementation.Variadic;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelBytes;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.Conversions;
import io.binnacle.cel.value.CreatedMap;
import io.binnacle.cel.value.TypeValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/// The operators and functions of CEL itself, without those for times.
final class StandardLibrary {
  private StandardLibrary() {}

  static void addTo(Map<String, Implementation> functions) {
    functions.put("_+_", new Binary(CelValue::plus));
    functions.put("_-_", new Binary(CelValue::minus));
    functions.put("_*_", new Binary(CelValue::times));
    functions.put("_/_", new Binary(CelValue::dividedBy));
    functions.put("_%_", new Binary(CelValue::modulo));
    functions.put("-_", new Unary(CelValue::negated));
    functions.put("!_", new Unary(StandardLibrary::not));
    functions.put("_==_", new Binary(CelValue::equal));
    // Values that cannot be compared are different.
    functions.put(
        "_!=_", new Binary((one, other) -> CelBool.of(CelValue.equal(one, other) != CelBool.TRUE)));
    addComparison(functions, "_<_", Set.of(CelInt.LESS));
    addComparison(functions, "_<=_", Set.of(CelInt.LESS, CelInt.EQUAL));
    addComparison(functions, "_>_", Set.of(CelInt.GREATER));
    addComparison(functions, "_>=_", Set.of(CelInt.GREATER, CelInt.EQUAL));
    functions.put("@in", new Binary((value, container) -> container.contains(value)));
    functions.put("size", new Unary(StandardLibrary::size));
    functions.put("type", new Unary(value -> new TypeValue(value.typeName())));
    functions.put("dyn", new Unary(value -> value));
    addConversions(functions);
    addTest(functions, "contains_string", TextSearch::contains);
    addTest(functions, "starts_with_string", String::startsWith);
    addTest(functions, "ends_with_string", String::endsWith);
    functions.put(
        "@mapInsert_map_key_value",
        new Variadic(args -> CreatedMap.insert((CelMap) args[0], args[1], args[2])));
    functions.put("@mapInsert_map_map", new Binary(StandardLibrary::insertAll));
  }

  private static void addConversions(Map<String, Implementation> functions) {
    for (String type :
        List.of(
            "bool_to_bool",
            "bytes_to_bytes",
            "double_to_double",
            "duration_to_duration",
            "int64_to_int64",
            "string_to_string",
            "timestamp_to_timestamp",
            "uint64_to_uint64")) {
      functions.put(type, new Unary(value -> value));
    }
    addConversion(functions, Conversions::toBool, "string_to_bool");
    addConversion(functions, Conversions::toBytes, "string_to_bytes");
    addConversion(
        functions,
        Conversions::toDouble,
        "int64_to_double",
        "string_to_double",
        "uint64_to_double");
    addConversion(functions, Conversions::toDuration, "int64_to_duration", "string_to_duration");
    addConversion(
        functions,
        Conversions::toInt,
        "double_to_int64",
        "duration_to_int64",
        "string_to_int64",
        "timestamp_to_int64",
        "uint64_to_int64");
    addConversion(
        functions,
        Conversions::toText,
        "bool_to_string",
        "bytes_to_string",
        "double_to_string",
        "duration_to_string",
        "int64_to_string",
        "timestamp_to_string",
        "uint64_to_string",
        "ip_to_string",
        "cidr_to_string");
    addConversion(functions, Conversions::toTimestamp, "int64_to_timestamp", "string_to_timestamp");
    addConversion(
        functions, Conversions::toUint, "double_to_uint64", "int64_to_uint64", "string_to_uint64");
  }

  private static void addConversion(
      Map<String, Implementation> functions,
      UnaryOperator<CelValue> conversion,
      String... overloads) {
    for (String overload : overloads) {
      functions.put(overload, new Unary(conversion));
    }
  }

  /// Adds a comparison operator.
  ///
  /// @param accepted the results of [CelValue#compare] for which the operator is true
  private static void addComparison(
      Map<String, Implementation> functions, String operator, Set<CelValue> accepted) {
    functions.put(
        operator,
        new Binary(
            (one, other) -> {
              CelValue order = one.compare(other, operator);
              return order instanceof CelError ? order : CelBool.of(accepted.contains(order));
            }));
  }

  private static void addTest(
      Map<String, Implementation> functions, String overload, BiPredicate<String, String> test) {
    functions.put(
        overload,
        new Binary(
            (one, other) ->
                one instanceof CelString(String text) && other instanceof CelString(String part)
                    ? CelBool.of(test.test(text, part))
                    : CelError.NO_OVERLOAD));
  }

  private static CelValue not(CelValue value) {
    return value instanceof CelBool bool ? CelBool.of(bool == CelBool.FALSE) : CelError.NO_OVERLOAD;
  }

  private static CelValue size(CelValue value) {
    return switch (value) {
      case CelString _, CelBytes _, CelList _ -> new CelInt(value.length());
      case CelMap map -> map.count();
      default -> value.unsupported("size");
    };
  }

  private static CelValue insertAll(CelValue map, CelValue entries) {
    CelValue result = map;
    CelMap added = (CelMap) entries;
    for (CelValue key : added.keys()) {
      result = CreatedMap.insert((CelMap) result, key, added.get(key));
      if (result instanceof CelError) {
        return result;
      }
    }
    return result;
  }
}
