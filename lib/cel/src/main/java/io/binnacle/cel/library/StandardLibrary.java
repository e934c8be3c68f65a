package io.binnacle.cel.library;

import io.binnacle.apimachinery.value.TextSearch;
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
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/// The operators and functions of CEL itself, without those for times.
final class StandardLibrary {
  private StandardLibrary() {}

  static void addTo(Functions functions) {
    functions.binary("_+_", CelValue::plus);
    functions.binary("_-_", CelValue::minus);
    functions.binary("_*_", CelValue::times);
    functions.binary("_/_", CelValue::dividedBy);
    functions.binary("_%_", CelValue::modulo);
    functions.unary("-_", CelValue::negated);
    functions.unary("!_", StandardLibrary::not);
    functions.binary("_==_", CelValue::equal);
    // Values that cannot be compared are different.
    functions.binary(
        "_!=_", (one, other) -> CelBool.of(CelValue.equal(one, other) != CelBool.TRUE));
    addComparison(functions, "_<_", Set.of(CelInt.LESS));
    addComparison(functions, "_<=_", Set.of(CelInt.LESS, CelInt.EQUAL));
    addComparison(functions, "_>_", Set.of(CelInt.GREATER));
    addComparison(functions, "_>=_", Set.of(CelInt.GREATER, CelInt.EQUAL));
    functions.binary("@in", (value, container) -> container.contains(value));
    functions.unary("size", StandardLibrary::size);
    functions.unary("type", value -> new TypeValue(value.typeName()));
    functions.unary("dyn", value -> value);
    addConversions(functions);
    addTest(functions, "contains_string", TextSearch::contains);
    addTest(functions, "starts_with_string", String::startsWith);
    addTest(functions, "ends_with_string", String::endsWith);
    functions.variadic(
        "@mapInsert_map_key_value", args -> CreatedMap.insert((CelMap) args[0], args[1], args[2]));
    functions.binary("@mapInsert_map_map", StandardLibrary::insertAll);
  }

  private static void addConversions(Functions functions) {
    addConversion(functions, "bool", Conversions::toBool, "string");
    addConversion(functions, "bytes", Conversions::toBytes, "string");
    addConversion(functions, "double", Conversions::toDouble, "int64", "string", "uint64");
    addConversion(functions, "duration", Conversions::toDuration, "int64", "string");
    addConversion(
        functions,
        "int64",
        Conversions::toInt,
        "double",
        "duration",
        "string",
        "timestamp",
        "uint64");
    addConversion(
        functions,
        "string",
        Conversions::toText,
        "bool",
        "bytes",
        "double",
        "duration",
        "int64",
        "timestamp",
        "uint64",
        "ip",
        "cidr");
    addConversion(functions, "timestamp", Conversions::toTimestamp, "int64", "string");
    addConversion(functions, "uint64", Conversions::toUint, "double", "int64", "string");
  }

  /// Adds the overloads `SOURCE_to_TARGET`, and the one from the target type itself.
  private static void addConversion(
      Functions functions, String target, UnaryOperator<CelValue> conversion, String... sources) {
    functions.unary(target + "_to_" + target, value -> value);
    for (String source : sources) {
      functions.unary(source + "_to_" + target, conversion);
    }
  }

  /// Adds a comparison operator.
  ///
  /// @param accepted the results of [CelValue#compare] for which the operator is true
  private static void addComparison(Functions functions, String operator, Set<CelValue> accepted) {
    functions.binary(
        operator,
        (one, other) -> {
          CelValue order = one.compare(other, operator);
          return order instanceof CelError ? order : CelBool.of(accepted.contains(order));
        });
  }

  private static void addTest(
      Functions functions, String overload, BiPredicate<String, String> test) {
    functions.binary(
        overload,
        (one, other) ->
            one instanceof CelString(String text) && other instanceof CelString(String part)
                ? CelBool.of(test.test(text, part))
                : CelError.NO_OVERLOAD);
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

  private static CelValue insertAll(CelMap map, CelMap added) {
    CelValue result = map;
    for (CelValue key : added.keys()) {
      result = CreatedMap.insert((CelMap) result, key, added.get(key));
      if (result instanceof CelError) {
        return result;
      }
    }
    return result;
  }
}
