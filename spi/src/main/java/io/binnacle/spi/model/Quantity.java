package io.binnacle.spi.model;

import java.util.List;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.regex.Pattern;

/// `resource.Quantity`: a number with a binary, decimal or exponent suffix, and its canonical text.
///
/// The canonical text is the same as in apimachinery: no fraction, and the largest suffix that
/// allows that, in the family that the text was written in; binary quantities below 1024 or with a
/// fraction get a decimal suffix. The precision is nano; finer amounts are rounded up.
///
/// Quantities are ordered by their amounts, as Kubernetes compares them, whatever their suffixes.
///
/// @param amount the number itself
/// @param format the family of suffixes
public record Quantity(BigDecimal amount, Format format) implements Comparable<Quantity> {
  /// The quantity zero.
  public static final Quantity ZERO = new Quantity(BigDecimal.ZERO, Format.DECIMAL_SI);

  /// The error message of apimachinery for a text that is not a quantity.
  public static final String MALFORMED =
      "quantities must match the regular expression"
          + " '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

  private static final Pattern EXPONENT = Pattern.compile("[eE][+-]?\\d+");
  private static final String BINARY_SUFFIXES = "KMGTPE";
  private static final List<String> DECIMAL_SUFFIXES =
      List.of("n", "u", "m", "", "k", "M", "G", "T", "P", "E");

  /// The index of the empty suffix in `DECIMAL_SUFFIXES`.
  private static final int UNIT_INDEX = 3;

  private static final int NANO_SCALE = 9;

  /// The maximum length of a text. Longer ones are rejected, since parsing them would take too much
  /// time.
  private static final int MAX_LENGTH = 4096;

  private static final int LARGEST_EXPONENT = 9999;
  private static final BigDecimal KIBI = BigDecimal.valueOf(1024);

  /// The maximum of a quantity with a binary suffix; its negative is the minimum.
  private static final BigDecimal MAX_BINARY = BigDecimal.valueOf(Long.MAX_VALUE);

  /// The families of suffixes.
  public enum Format {
    /// Powers of 1024: `Ki`, `Mi`.
    BINARY_SI,
    /// Powers of 1000: `m`, `k`, `M`, or no suffix.
    DECIMAL_SI,
    /// Powers of ten: `e3`, `E6`.
    DECIMAL_EXPONENT
  }

  /// Parses a quantity; empty when the text is not one.
  public static Optional<Quantity> parse(String text) {
    int end = endOfNumber(text);
    String suffix = text.substring(end);
    if (end == 0 || text.length() > MAX_LENGTH || !isSuffix(suffix)) {
      return Optional.empty();
    }
    BigDecimal number = new BigDecimal(text.toCharArray(), 0, end);
    Format format = Format.DECIMAL_SI;
    if (suffix.endsWith("i")) {
      format = Format.BINARY_SI;
      int power = BINARY_SUFFIXES.indexOf(suffix.charAt(0)) + 1;
      number = number.multiply(BigDecimal.valueOf(1L << (10 * power)));
      number = number.min(MAX_BINARY).max(MAX_BINARY.negate());
    } else if (suffix.length() > 1) {
      format = Format.DECIMAL_EXPONENT;
      number = number.scaleByPowerOfTen(limitedExponent(suffix.substring(1)));
    } else {
      number = number.scaleByPowerOfTen(3 * (DECIMAL_SUFFIXES.indexOf(suffix) - UNIT_INDEX));
    }
    if (number.scale() > NANO_SCALE) {
      number = number.setScale(NANO_SCALE, RoundingMode.UP);
    }
    return Optional.of(new Quantity(number, format));
  }

  /// Returns the length of the decimal number with which a text begins; 0 if there is none.
  private static int endOfNumber(String text) {
    int start = text.startsWith("+") || text.startsWith("-") ? 1 : 0;
    int point = endOfDigits(text, start);
    int end = text.startsWith(".", point) ? endOfDigits(text, point + 1) : point;
    return point > start || end > point + 1 ? end : 0;
  }

  private static int endOfDigits(String text, int start) {
    int end = start;
    while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
      end++;
    }
    return end;
  }

  private static boolean isSuffix(String text) {
    return (text.length() == 2 && text.endsWith("i"))
        ? BINARY_SUFFIXES.indexOf(text.charAt(0)) >= 0
        : DECIMAL_SUFFIXES.contains(text) || EXPONENT.matcher(text).matches();
  }

  /// Returns the exponent, limited to a range in which sums can still be computed.
  private static int limitedExponent(String exponent) {
    return new BigInteger(exponent)
        .max(BigInteger.valueOf(-LARGEST_EXPONENT))
        .min(BigInteger.valueOf(LARGEST_EXPONENT))
        .intValueExact();
  }

  /// Returns a whole number without a suffix.
  public static Quantity of(long number) {
    return new Quantity(BigDecimal.valueOf(number), Format.DECIMAL_SI);
  }

  /// Returns the sum in the format of this quantity; in the format of the other when this one is
  /// zero.
  public Quantity plus(Quantity other) {
    return new Quantity(amount.add(other.amount), formatOfResult(other));
  }

  /// Returns the difference in the format of this quantity; in the format of the other when this
  /// one is zero.
  public Quantity minus(Quantity other) {
    return new Quantity(amount.subtract(other.amount), formatOfResult(other));
  }

  private Format formatOfResult(Quantity other) {
    return isZero() ? other.format : format;
  }

  public boolean isZero() {
    return amount.signum() == 0;
  }

  /// Returns the quantity rounded to a whole number, away from zero.
  public Quantity roundedUp() {
    return new Quantity(amount.setScale(0, RoundingMode.UP), format);
  }

  @Override
  public int compareTo(Quantity other) {
    return amount.compareTo(other.amount);
  }

  /// The canonical text.
  @Override
  public String toString() {
    return canonical();
  }

  /// The canonical text.
  public String canonical() {
    if (amount.signum() == 0) {
      return "0";
    }
    boolean small = amount.abs().compareTo(KIBI) < 0;
    return switch (format) {
      case BINARY_SI -> small || hasFraction() ? decimalText() : binaryText();
      case DECIMAL_SI -> decimalText();
      case DECIMAL_EXPONENT -> exponentText();
    };
  }

  private boolean hasFraction() {
    return amount.stripTrailingZeros().scale() > 0;
  }

  private String binaryText() {
    BigInteger rest = amount.toBigIntegerExact();
    int power = 0;
    BigInteger kibi = KIBI.toBigInteger();
    while (power < BINARY_SUFFIXES.length() && rest.mod(kibi).signum() == 0) {
      rest = rest.divide(kibi);
      power++;
    }
    return rest + (power == 0 ? "" : BINARY_SUFFIXES.charAt(power - 1) + "i");
  }

  private String decimalText() {
    int exponent = wholeNumberExponent(DECIMAL_SUFFIXES.size() - 1 - UNIT_INDEX);
    return amount.scaleByPowerOfTen(-exponent).toBigIntegerExact()
        + DECIMAL_SUFFIXES.get(exponent / 3 + UNIT_INDEX);
  }

  private String exponentText() {
    int noLimit = Integer.MAX_VALUE / 3; // The method multiplies it by three.
    int exponent = wholeNumberExponent(noLimit);
    String number = amount.scaleByPowerOfTen(-exponent).toBigIntegerExact().toString();
    return exponent == 0 ? number : number + "e" + exponent;
  }

  /// Returns the largest exponent of ten that is a multiple of three and leaves no fraction.
  ///
  /// @param maxThousands the maximum result, divided by three
  private int wholeNumberExponent(int maxThousands) {
    int zeros = -amount.stripTrailingZeros().scale();
    return Math.min(Math.floorDiv(zeros, 3), maxThousands) * 3;
  }
}
