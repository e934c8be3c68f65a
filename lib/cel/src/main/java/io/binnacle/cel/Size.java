package io.binnacle.cel;

/// How many characters, bytes or entries a value can have.
record Size(CostOrLength min, CostOrLength max) {
  static final Size UNKNOWN = upTo(CostOrLength.UNLIMITED);

  static Size of(long min, long max) {
    return new Size(new CostOrLength(min), new CostOrLength(max));
  }

  static Size exactly(long size) {
    return of(size, size);
  }

  static Size upTo(CostOrLength max) {
    return new Size(CostOrLength.ZERO, max);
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
