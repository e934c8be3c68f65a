package io.binnacle.cel.value;

/// An error as the result of a part of an expression, in cel-go's words.
public record CelError(String message) implements CelValue {
  public static final CelError NO_OVERLOAD = new CelError("no such overload");

  static final CelError INT_OVERFLOW = new CelError("integer overflow");
  static final CelError UINT_OVERFLOW = new CelError("unsigned integer overflow");
  static final CelError DIVISION_BY_ZERO = new CelError("division by zero");
  static final CelError MODULUS_BY_ZERO = new CelError("modulus by zero");
  static final CelError TIMESTAMP_OVERFLOW = new CelError("timestamp overflow");
  static final CelError UNORDERED = new CelError("NaN values cannot be ordered");

  /// @param function the name of the function, with the types of its arguments if they are known
  public static CelError noOverload(String function) {
    return new CelError("no such overload: " + function);
  }

  public static CelError noKey(CelValue key) {
    return new CelError("no such key: " + key);
  }

  static CelError conversion(CelValue value, String type) {
    return new CelError("type conversion error from '" + value.typeName() + "' to '" + type + "'");
  }

  @Override
  public String typeName() {
    return "error";
  }

  @Override
  public CelValue equalTo(CelValue other) {
    return this;
  }

  @Override
  public String toString() {
    return message;
  }
}
