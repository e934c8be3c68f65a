package io.binnacle.cel;

/// How many characters, bytes or entries a value can have.
record Size(Amount min, Amount max) {
  static final Size UNKNOWN = upTo(Amount.UNLIMITED);

  static Size of(long min, long max) {
    return new Size(new Amount(min), new Amount(max));
  }

  static Size exactly(long size) {
    return of(size, size);
  }

  static Size upTo(Amount max) {
    return new Size(Amount.ZERO, max);
  }

  Size plus(Size other) {
    return new Size(min.plus(other.min), max.plus(other.max));
  }

  Size times(Size other) {
    return new Size(min.times(other.min), max.times(other.max));
  }

  /// Returns the size of a value that has either size.
  Size or(Size other) {
    return new Size(min.min(other.min), max.max(other.max));
  }
}
