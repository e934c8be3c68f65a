package io.binnacle.views;

/// A field that is a number or a string: a port or its name, or a count or a percentage. `toString`
/// returns the number or the string itself.
public sealed interface IntOrString {
  /// A number.
  record Int(int value) implements IntOrString {
    @Override
    public String toString() {
      return Integer.toString(value);
    }
  }

  /// A name or a percentage.
  record Text(String value) implements IntOrString {
    @Override
    public String toString() {
      return value;
    }
  }

  static IntOrString of(int value) {
    return new Int(value);
  }

  static IntOrString of(String value) {
    return new Text(value);
  }

  /// Returns the number, or the percentage of `total` rounded up; 0 for any other string.
  default int scaledUp(int total) {
    return (int) Math.min(Math.ceilDiv(hundredths(total), 100), Integer.MAX_VALUE);
  }

  /// Returns the number, or the percentage of `total` rounded down; 0 for any other string.
  default int scaledDown(int total) {
    return (int) Math.min(hundredths(total) / 100, Integer.MAX_VALUE);
  }

  private long hundredths(int total) {
    if (this instanceof Int(int number)) {
      return number * 100L;
    }
    String text = toString();
    if (!Scalars.PERCENTAGE.matcher(text).matches()) {
      return 0;
    }
    // A percentage may have any number of digits. The cast limits it to the range of int.
    long percentage = (int) Double.parseDouble(text.substring(0, text.length() - 1));
    return percentage * total;
  }
}
