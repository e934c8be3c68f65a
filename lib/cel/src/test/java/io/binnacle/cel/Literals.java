package io.binnacle.cel;

import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.cel.value.CelBytes;
import io.binnacle.cel.value.CelDouble;
import io.binnacle.cel.value.CelDuration;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelNull;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelTimestamp;
import io.binnacle.cel.value.CelUint;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.OpaqueValue;
import io.binnacle.cel.value.PreservedValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Writes values as literals of CEL, as the recorded tables have them.
final class Literals {
  private static final Map<String, String> PREFIXES =
      Map.of(
          "kubernetes.NamedFormat",
          "format.",
          "kubernetes.Quantity",
          "quantity ",
          "kubernetes.URL",
          "url ",
          "net.IP",
          "ip ",
          "net.CIDR",
          "cidr ",
          "kubernetes.Semver",
          "semver ");

  private Literals() {}

  static String of(CelValue value) {
    return switch (value) {
      case CelString(String text) -> FieldError.quote(text);
      case CelUint _ -> value + "u";
      case CelDouble(double number) -> number(number);
      case CelBytes bytes -> bytes(bytes);
      case CelNull _ -> "null";
      case CelTimestamp _ -> "timestamp(\"" + value + "\")";
      case CelDuration _ -> "duration(\"" + value + "\")";
      case CelOptional optional ->
          optional.hasValue() ? "optional.of(" + of(optional.value()) + ")" : "optional.none()";
      case OpaqueValue<?> _ -> PREFIXES.getOrDefault(value.typeName(), "") + value;
      case PreservedValue _ -> "preserved " + value;
      case CelList list -> {
        List<String> elements = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
          elements.add(of(list.get(i)));
        }
        yield "[" + String.join(", ", elements) + "]";
      }
      case CelMap map ->
          "{"
              + String.join(
                  ", ",
                  map.keys().stream()
                      // Fields without a schema have null as key.
                      .filter(key -> key != CelNull.NULL)
                      .map(key -> of(key) + ": " + of(map.get(key)))
                      .sorted(GoStrings::compare)
                      .toList())
              + "}";
      default -> value.toString();
    };
  }

  private static String number(double number) {
    if (!Double.isFinite(number)) {
      return "double(\"" + number + "\")";
    }
    if (number == 0 && 1 / number < 0) {
      return "-0.0";
    }
    String text = new BigDecimal(Double.toString(number)).stripTrailingZeros().toPlainString();
    return text.contains(".") ? text : text + ".0";
  }

  private static String bytes(CelBytes bytes) {
    StringBuilder text = new StringBuilder("b\"");
    for (byte one : bytes.value().unsafeArray()) {
      text.append("\\").append(String.format("%03o", one & 0xff));
    }
    return text.append('"').toString();
  }
}
