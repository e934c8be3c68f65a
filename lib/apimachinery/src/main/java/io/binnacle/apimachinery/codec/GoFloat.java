package io.binnacle.apimachinery.codec;

import java.math.BigDecimal;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses floats as Go's `strconv.ParseFloat`, and formats them as `FormatFloat` with format `g`
/// and the shortest precision. Pure.
public final class GoFloat {
  private static final String DIGITS = "[0-9](?:_?[0-9])*+";
  private static final Pattern DECIMAL =
      Pattern.compile(
          "[+-]?(?:"
              + DIGITS
              + "(?:\\.(?:"
              + DIGITS
              + ")?)?|\\."
              + DIGITS
              + ")(?:[eE][+-]?"
              + DIGITS
              + ")?");
  private static final Pattern HEXADECIMAL =
      Pattern.compile(
          "[+-]?0[xX](?![pP]|\\.[pP])(?:_?[0-9a-fA-F])*+(?:\\.(?:_?[0-9a-fA-F])*+)?[pP][+-]?"
              + DIGITS);
  private static final Pattern INFINITY = Pattern.compile("(?i)([+-]?)inf(?:inity)?");

  private GoFloat() {}

  /// Parses a float as `strconv.ParseFloat`; empty if it is malformed or too large.
  public static OptionalDouble parse(String text) {
    Matcher infinity = INFINITY.matcher(text);
    if (infinity.matches()) {
      return OptionalDouble.of(
          infinity.group(1).equals("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY);
    }
    if (text.equalsIgnoreCase("nan")) {
      return OptionalDouble.of(Double.NaN);
    }
    if (!DECIMAL.matcher(text).matches() && !HEXADECIMAL.matcher(text).matches()) {
      return OptionalDouble.empty();
    }
    double number = Double.parseDouble(text.replace("_", ""));
    return Double.isInfinite(number) ? OptionalDouble.empty() : OptionalDouble.of(number);
  }

  /// Formats a finite float, in scientific notation if its exponent is below -4 or above 5.
  public static String format(double number) {
    if (number == 0) {
      return 1 / number < 0 ? "-0" : "0";
    }
    BigDecimal exact = shortest(number);
    int exponent = exponent(exact);
    return exponent >= -4 && exponent <= 5 ? exact.toPlainString() : scientific(exact);
  }

  private static BigDecimal shortest(double number) {
    return new BigDecimal(Double.toString(number)).stripTrailingZeros();
  }

  private static int exponent(BigDecimal exact) {
    return exact.precision() - exact.scale() - 1;
  }

  private static String scientific(BigDecimal exact) {
    String digits = exact.unscaledValue().abs().toString();
    int exponent = exponent(exact);
    String power = Integer.toString(Math.abs(exponent));
    return (exact.signum() < 0 ? "-" : "")
        + digits.charAt(0)
        + (digits.length() > 1 ? "." + digits.substring(1) : "")
        + (exponent < 0 ? "e-" : "e+")
        + (power.length() < 2 ? "0" : "")
        + power;
  }
}
