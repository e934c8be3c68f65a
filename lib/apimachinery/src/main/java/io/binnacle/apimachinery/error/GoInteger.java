package io.binnacle.apimachinery.error;

import java.util.Optional;
import java.util.regex.Pattern;

/// Parses integers as Go's `strconv.ParseInt` does with base 10 and 64 bits. Pure.
public final class GoInteger {
  private static final Pattern DECIMAL = Pattern.compile("[+-]?[0-9]+");

  private GoInteger() {}

  public static Optional<Long> parse(String text) {
    if (!DECIMAL.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(Long.parseLong(text));
    } catch (NumberFormatException tooLong) {
      return Optional.empty();
    }
  }

  /// Returns the error of `strconv.ParseInt` for a text; empty if it is a 64-bit integer.
  public static Optional<String> error(String text) {
    if (parse(text).isPresent()) {
      return Optional.empty();
    }
    boolean isInteger = DECIMAL.matcher(text).matches();
    return Optional.of(
        "strconv.ParseInt: parsing "
            + FieldError.quote(text)
            + (isInteger ? ": value out of range" : ": invalid syntax"));
  }
}
