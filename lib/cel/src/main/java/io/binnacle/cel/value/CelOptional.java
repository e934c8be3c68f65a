package io.binnacle.cel.value;

import org.jspecify.annotations.Nullable;

/// A value that may be absent.
public final class CelOptional implements CelValue {
  public static final CelOptional NONE = new CelOptional(null);

  private final @Nullable CelValue value;

  private CelOptional(@Nullable CelValue value) {
    this.value = value;
  }

  public static CelOptional of(CelValue value) {
    return new CelOptional(value);
  }

  public boolean hasValue() {
    return value != null;
  }

  /// Returns the value; an error if it is absent.
  public CelValue value() {
    return value == null ? new CelError("optional.none() dereference") : value;
  }

  @Override
  public String typeName() {
    return "optional_type";
  }

  @Override
  public CelValue equalTo(CelValue other) {
    if (!(other instanceof CelOptional optional)) {
      return CelBool.FALSE;
    }
    return value == null || optional.value == null
        ? CelBool.of(hasValue() == optional.hasValue())
        : value.equalTo(optional.value);
  }

  @Override
  public long length() {
    return value == null ? 1 : value.length();
  }

  @Override
  public String toString() {
    return value == null ? "optional.none()" : "optional(" + value + ")";
  }
}
