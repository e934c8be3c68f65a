package io.binnacle.benchmarks.load;

import java.util.Locale;

/// Formats the numbers of results, the same way in every locale.
public final class Numbers {
  private Numbers() {}

  /// Returns a value with about three significant digits.
  public static String number(double value) {
    double size = Math.abs(value);
    return format(size < 0.1 ? "%.3f" : size < 10 ? "%.2f" : size < 100 ? "%.1f" : "%,.0f", value);
  }

  static String mebibytes(double value) {
    return number(value) + " MiB";
  }

  // The module does not depend on the annotations of Error Prone.
  @SuppressWarnings("AnnotateFormatMethod")
  static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
