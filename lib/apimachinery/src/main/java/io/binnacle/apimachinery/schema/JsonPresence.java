package io.binnacle.apimachinery.schema;

/// Whether a field that is unset or empty is written to JSON. This follows from its Go type
/// (pointer or value) and `omitempty`.
public enum JsonPresence {
  /// A pointer with `omitempty`: written if set, even to a zero value.
  OPTIONAL,
  /// A value with `omitempty`: not written if it is zero or an empty list or map.
  OMIT_EMPTY,
  /// A value without `omitempty`: always written, as `""`, `0`, `false`, `{}` for a struct, or null
  /// for an absent list or time.
  ALWAYS,
  /// A pointer without `omitempty`: written as null if not set.
  NULLABLE;

  boolean isWrittenWhenUnset() {
    return this == ALWAYS || this == NULLABLE;
  }
}
