package io.binnacle.apimachinery.schema;

import io.binnacle.spi.model.Quantity;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses quantities, and normalizes their texts as Go does when it parses and formats a
/// `resource.Quantity`. A short number stays as it was written, such as `1e3`, `+5` or `1.500`,
/// unless a factor of 1000 or 1024 could move to the suffix. All other numbers become canonical.
/// Pure.
public final class QuantityText {
  private static final Pattern PARTS =
      Pattern.compile("[-+]?0*+([0-9]*+)(?:\\.([0-9]*+))?([eEinumkKMGTP]*+[-+]?[0-9]*+)");
  private static final Pattern EXPONENT = Pattern.compile("[eE]([-+]?[0-9]{1,18})");

  /// The decimal suffixes by powers of 1000; the blank stands for no suffix.
  private static final String DECIMAL = "num kMGTPE";

  /// The first letters of the binary suffixes by powers of 1024.
  private static final String BINARY = "KMGTPE";

  private static final int MAX_DIGITS = 18;
  private static final int MAX_BINARY_DIGITS = 14;
  private static final int SMALLEST_EXPONENT = -9;

  private QuantityText() {}

  /// A quantity as `resource.ParseQuantity` reads it.
  ///
  /// @param isSmall whether upstream holds its digits as a 64-bit integer
  public record ParsedQuantity(Quantity quantity, boolean isSmall) {}

  /// The parts of a text.
  ///
  /// @param digits the digits of its number
  /// @param canMoveFactor whether a factor of 1000 or 1024 could move to the suffix, by upstream's
  ///   rough test
  private record Parts(String digits, boolean isSmall, boolean canMoveFactor) {
    boolean isZero() {
      return digits.chars().allMatch(c -> c == '0');
    }
  }

  /// @throws IllTypedException with apimachinery's message
  static String normalize(String given) throws IllTypedException {
    String text = trim(given);
    Parts parts = split(text);
    if (parts.isSmall && !parts.canMoveFactor) {
      return text;
    }
    return parts.isZero() ? "0" : parse(text).quantity().canonical();
  }

  /// @throws IllTypedException with apimachinery's message
  public static ParsedQuantity parse(String text) throws IllTypedException {
    Parts parts = split(text);
    Optional<Quantity> quantity = Quantity.parse(text);
    if (quantity.isEmpty() && !parts.isZero()) {
      throw new IllTypedException(Quantity.MALFORMED);
    }
    // A suffix alone is zero too.
    return new ParsedQuantity(quantity.orElse(Quantity.ZERO), parts.isSmall);
  }

  /// Returns whether upstream parses two texts of one amount to equal structs. It keeps a short
  /// text unless a factor could move, and has one form for the other amounts with a binary suffix.
  static boolean isHeldAlike(String one, String other) {
    return one.equals(other) || (isHeldAsBinaryAmount(one) && isHeldAsBinaryAmount(other));
  }

  private static boolean isHeldAsBinaryAmount(String text) {
    try {
      return text.endsWith("i") && split(text).canMoveFactor;
    } catch (IllTypedException _) {
      return false;
    }
  }

  private static Parts split(String text) throws IllTypedException {
    Matcher parts = PARTS.matcher(text);
    if (text.isEmpty() || !parts.matches()) {
      throw new IllTypedException(Quantity.MALFORMED);
    }
    String whole = parts.group(1).isEmpty() ? "0" : parts.group(1);
    String fraction = parts.group(2) == null ? "" : parts.group(2);
    String suffix = parts.group(3);
    String digits = whole + fraction;
    boolean small;
    boolean canMoveFactor;
    if (suffix.length() == 2 && suffix.charAt(1) == 'i' && BINARY.indexOf(suffix.charAt(0)) >= 0) {
      int power = BINARY.indexOf(suffix.charAt(0)) + 1;
      small = fraction.isEmpty() && digits.length() + 3 * power <= MAX_BINARY_DIGITS;
      canMoveFactor = small && (Long.parseLong(digits) & 7) == 0;
    } else {
      long exponent = exponent(suffix) - fraction.length();
      small = digits.length() <= MAX_DIGITS && exponent >= SMALLEST_EXPONENT;
      canMoveFactor = exponent % 3 != 0 || digits.endsWith("000") || digits.charAt(0) == '0';
    }
    if (!small && text.chars().limit(parts.start(3)).noneMatch(c -> c >= '0' && c <= '9')) {
      throw new IllTypedException("unable to parse numeric part of quantity");
    }
    return new Parts(digits, small, canMoveFactor);
  }

  private static long exponent(String suffix) throws IllTypedException {
    if (suffix.isEmpty()) {
      return 0;
    }
    int thousands = DECIMAL.indexOf(suffix);
    if (suffix.length() == 1 && thousands >= 0) {
      return 3L * (thousands - DECIMAL.indexOf(' '));
    }
    Matcher power = EXPONENT.matcher(suffix);
    if (!power.matches()) {
      throw new IllTypedException("unable to parse quantity's suffix");
    }
    return Long.parseLong(power.group(1));
  }

  /// Trims blanks. Upstream trims the JSON text, in which tabs and line breaks are escaped and so
  /// are not trimmed.
  private static String trim(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && isBlank(text.charAt(from))) {
      from++;
    }
    while (from < to && isBlank(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == 0x85 || c == 0xa0 || (c > 0xff && Character.isSpaceChar(c));
  }
}
