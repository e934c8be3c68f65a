package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.yaml.YamlNode;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Resolves YAML scalars to JSON values as `sigs.k8s.io/yaml` does: YAML 1.1 booleans in all
/// spellings of its specification, Go's integers, no sexagesimal numbers, dates as strings. Pure.
final class YamlScalarResolver {
  private static final String TAG_PREFIX = "tag:yaml.org,2002:";

  private static final Set<String> TRUE =
      Set.of("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON");
  private static final Set<String> FALSE =
      Set.of("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF");
  private static final Set<String> NULL = Set.of("", "~", "null", "Null", "NULL");
  private static final Map<String, String> NON_FINITE =
      Map.ofEntries(
          Map.entry(".nan", "NaN"),
          Map.entry(".NaN", "NaN"),
          Map.entry(".NAN", "NaN"),
          Map.entry(".inf", "+Inf"),
          Map.entry(".Inf", "+Inf"),
          Map.entry(".INF", "+Inf"),
          Map.entry("+.inf", "+Inf"),
          Map.entry("+.Inf", "+Inf"),
          Map.entry("+.INF", "+Inf"),
          Map.entry("-.inf", "-Inf"),
          Map.entry("-.Inf", "-Inf"),
          Map.entry("-.INF", "-Inf"));
  private static final Pattern INTEGER =
      Pattern.compile(
          "([-+]?)(?:0[xX](?<hex>[0-9a-fA-F]+)|0[bB](?<bin>[01]+)|0[oO]?(?<oct>[0-7]+)"
              + "|(?<dec>0|[1-9][0-9]*))");
  private static final Pattern FLOAT =
      Pattern.compile("[-+]?(?:\\.[0-9]+|[0-9]+(?:\\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?");
  private static final Pattern JSON_NUMBER =
      Pattern.compile("-?(?:0|[1-9][0-9]*+)(?:\\.[0-9]++)?(?:[eE][-+]?[0-9]++)?");

  private static final Pattern BASE_60 =
      Pattern.compile("[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])++(?:\\.[0-9_]*)?");
  private static final Pattern DATE =
      Pattern.compile(
          "([0-9]{4})-([0-9]{1,2})-([0-9]{1,2})"
              + "(?:[Tt]([0-9]{1,2}):([0-9]{1,2}):([0-9]{1,2})(?:[.,][0-9]+)?"
              + "(?:Z|[-+][0-9]{2}:[0-9]{2})"
              + "| ([0-9]{1,2}):([0-9]{1,2}):([0-9]{1,2})(?:[.,][0-9]+)?)?");

  /// More digits exceed 64 bits in any base.
  private static final int MAX_DIGITS = 64;

  private static final BigInteger TWO_TO_64 = BigInteger.ONE.shiftLeft(64);

  private YamlScalarResolver() {}

  /// Returns whether a key is the merge key `<<`.
  static boolean isMergeKey(YamlNode key) {
    return key instanceof YamlNode.Scalar scalar
        && scalar.text().equals("<<")
        && (scalar.implicit() || scalar.tag().equals(TAG_PREFIX + "merge"));
  }

  static Value resolve(YamlNode.Scalar node) throws MalformedException {
    String text = node.text();
    if (node.tag().isEmpty()) {
      return node.implicit() ? resolvePlain(text) : new TextValue(text);
    }
    return switch (node.tag()) {
      case TAG_PREFIX + "binary" -> decodeBinary(text);
      case TAG_PREFIX + "bool",
          TAG_PREFIX + "int",
          TAG_PREFIX + "float",
          TAG_PREFIX + "null",
          TAG_PREFIX + "timestamp" ->
          resolveTagged(node.tag().substring(TAG_PREFIX.length()), text);
      default -> new TextValue(text);
    };
  }

  /// Like [#resolve], but a number that becomes a float keeps the digits that it was written with.
  static Value resolveKeepingDigits(YamlNode.Scalar node) throws MalformedException {
    Value value = resolve(node);
    if (!(value instanceof NumberValue.FloatNumber real)) {
      return value;
    }
    String digits = node.text().replace("_", "");
    Optional<String> exact =
        JSON_NUMBER.matcher(digits).matches()
            ? Optional.of(digits)
            : parseBigInteger(digits).map(BigInteger::toString);
    return exact
        .filter(text -> Double.parseDouble(text) == real.number())
        .map(text -> new NumberValue.FloatNumber(real.number(), text))
        .orElse(real);
  }

  /// Returns whether every YAML parser reads a plain scalar as a string, even those that read
  /// `1:20` as a number and dates as timestamps.
  static boolean isText(String text) {
    if (NON_FINITE.containsKey(text) || BASE_60.matcher(text).matches() || isDate(text)) {
      return false;
    }
    try {
      return resolvePlain(text) instanceof TextValue;
    } catch (MalformedException _) {
      return false;
    }
  }

  private static boolean isDate(String text) {
    Matcher matcher = DATE.matcher(text);
    if (!matcher.matches()) {
      return false;
    }
    try {
      LocalDate.of(
          Integer.parseInt(matcher.group(1)),
          Integer.parseInt(matcher.group(2)),
          Integer.parseInt(matcher.group(3)));
      String hour = matcher.group(4) == null ? matcher.group(7) : matcher.group(4);
      if (hour != null) {
        boolean zoned = matcher.group(4) != null;
        LocalTime.of(
            Integer.parseInt(hour),
            Integer.parseInt(matcher.group(zoned ? 5 : 8)),
            Integer.parseInt(matcher.group(zoned ? 6 : 9)));
      }
      return true;
    } catch (DateTimeException none) {
      return false;
    }
  }

  private static Value resolveTagged(String tag, String text) throws MalformedException {
    Value value = resolvePlain(text);
    boolean fits =
        switch (value) {
          case NullValue _ -> tag.equals("null");
          case NumberValue number ->
              tag.equals("float")
                  || (tag.equals("int") && number instanceof NumberValue.IntegerNumber);
          case TextValue _ -> tag.equals("timestamp") && isDate(text);
          default -> tag.equals("bool");
        };
    if (!fits) {
      throw new MalformedException(
          "yaml: cannot decode " + yamlType(value) + " `" + text + "` as a !!" + tag);
    }
    return tag.equals("float") && value instanceof NumberValue number
        ? NumberValue.of(number.asDouble())
        : value;
  }

  private static String yamlType(Value value) {
    return switch (value) {
      case NullValue _ -> "!!null";
      case NumberValue number -> number instanceof NumberValue.IntegerNumber ? "!!int" : "!!float";
      case TextValue _ -> "!!str";
      default -> "!!bool";
    };
  }

  private static Value resolvePlain(String text) throws MalformedException {
    if (TRUE.contains(text)) {
      return Value.of(true);
    }
    if (FALSE.contains(text)) {
      return Value.of(false);
    }
    if (NULL.contains(text)) {
      return NullValue.NULL;
    }
    String notFinite = NON_FINITE.get(text);
    if (notFinite != null) {
      throw new MalformedException("json: unsupported value: " + notFinite);
    }
    char first = text.charAt(0);
    if (first == '.') {
      return parseFloat(text).orElseGet(() -> new TextValue(text));
    }
    if (first != '-' && first != '+' && (first < '0' || first > '9')) {
      return new TextValue(text);
    }
    String digits = text.replace("_", "");
    return parseInteger(digits).or(() -> parseFloat(digits)).orElseGet(() -> new TextValue(text));
  }

  private static Optional<BigInteger> parseBigInteger(String digits) {
    Matcher matcher = INTEGER.matcher(digits);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    BigInteger magnitude = BigInteger.ZERO;
    for (Map.Entry<String, Integer> base :
        Map.of("hex", 16, "bin", 2, "oct", 8, "dec", 10).entrySet()) {
      String matched = matcher.group(base.getKey());
      if (matched != null && matched.length() > MAX_DIGITS) {
        return Optional.empty();
      }
      if (matched != null) {
        magnitude = new BigInteger(matched, base.getValue());
      }
    }
    return Optional.of(matcher.group(1).equals("-") ? magnitude.negate() : magnitude);
  }

  private static Optional<Value> parseInteger(String digits) {
    Optional<BigInteger> parsed = parseBigInteger(digits);
    if (parsed.isEmpty()) {
      return Optional.empty();
    }
    BigInteger number = parsed.get();
    if (number.bitLength() < Long.SIZE) {
      return Optional.of(NumberValue.of(number.longValueExact()));
    }
    // Integers beyond int64 become floats when Go reads the JSON.
    boolean unsigned = Character.isDigit(digits.charAt(0)) && number.compareTo(TWO_TO_64) < 0;
    return unsigned ? Optional.of(NumberValue.of(number.doubleValue())) : Optional.empty();
  }

  private static Optional<Value> parseFloat(String digits) {
    if (!FLOAT.matcher(digits).matches()) {
      return Optional.empty();
    }
    double number = Double.parseDouble(digits);
    return Double.isFinite(number) ? Optional.of(NumberValue.of(number)) : Optional.empty();
  }

  private static Value decodeBinary(String text) throws MalformedException {
    String digits = text.replaceAll("[\r\n]", "");
    try {
      if (digits.length() % 4 != 0) {
        throw new IllegalArgumentException("there is no padding");
      }
      byte[] bytes = Base64.getDecoder().decode(digits);
      return new TextValue(new String(bytes, StandardCharsets.UTF_8));
    } catch (IllegalArgumentException notBase64) {
      throw new MalformedException("yaml: !!binary value contains invalid base64 data");
    }
  }

  /// Formats a value as Go prints the result of its YAML decoder.
  static String goSyntax(Value value) {
    return GoSyntaxFormatter.format(value, "map[interface {}]interface {}");
  }

  /// Converts a mapping's key to the name of a JSON field, as Go does; null becomes the empty name.
  static String fieldName(Value key) throws MalformedException {
    return switch (key) {
      case TextValue text -> text.text();
      case NumberValue number -> JsonWriter.text(number);
      case BoolValue flag -> Boolean.toString(flag.flag());
      case NullValue _ -> "";
      case ObjectValue _, ListValue _ ->
          throw new MalformedException("yaml: invalid map key: " + goSyntax(key));
    };
  }
}
