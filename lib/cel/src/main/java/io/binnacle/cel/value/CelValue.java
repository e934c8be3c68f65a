package io.binnacle.cel.value;

/// A value in the evaluation of a CEL expression. Errors are values too, since `&&`, `||` and
/// comprehensions can absorb them. Immutable and thread-safe, except for the lists and maps that
/// comprehensions fill.
///
/// Operators are called only with values that are not errors. They return an error if the type of
/// the value does not have the operator. `toString` returns what Go prints with `%v`, for messages.
public sealed interface CelValue
    permits CelBool,
        CelBytes,
        CelDouble,
        CelDuration,
        CelError,
        CelInt,
        CelList,
        CelMap,
        CelNull,
        CelOptional,
        CelString,
        CelTimestamp,
        CelUint,
        OpaqueValue,
        PreservedValue,
        TypeValue {

  /// Returns the runtime name of the type, e.g. `int` or `null_type`.
  String typeName();

  /// Returns whether the values are equal, as the method `Equal` of the value's type in cel-go; an
  /// error if they cannot be compared.
  default CelValue equalTo(CelValue other) {
    return CelBool.of(equals(other));
  }

  /// Returns [CelInt#LESS] if this value is less than the other, [CelInt#EQUAL] if they are equal,
  /// or [CelInt#GREATER]; an error if they have no order.
  ///
  /// @param operator the operator that is evaluated, for error messages
  default CelValue compare(CelValue other, String operator) {
    return unsupported(operator);
  }

  default CelValue plus(CelValue other) {
    return unsupported("_+_");
  }

  default CelValue minus(CelValue other) {
    return unsupported("_-_");
  }

  default CelValue times(CelValue other) {
    return unsupported("_*_");
  }

  default CelValue dividedBy(CelValue other) {
    return unsupported("_/_");
  }

  default CelValue modulo(CelValue other) {
    return unsupported("_%_");
  }

  default CelValue negated() {
    return unsupported("-_");
  }

  /// Returns whether a list contains a value, or a map a key.
  default CelValue contains(CelValue value) {
    return CelError.NO_OVERLOAD;
  }

  /// Returns the size on which the costs of functions depend: the number of characters, bytes or
  /// elements; 1 for other values.
  default long length() {
    return 1;
  }

  /// Returns whether the value is one that `optional.ofNonZeroValue` leaves out.
  default boolean isZero() {
    return false;
  }

  /// Returns the error for an operator that the type does not have.
  default CelValue unsupported(String operator) {
    return CelError.noOverload(operator);
  }

  /// Returns whether two values are equal, as the operator `==` does. Unlike [#equalTo], compares
  /// any value with [CelNull].
  static CelValue equal(CelValue one, CelValue other) {
    return other == CelNull.NULL ? CelBool.of(one == CelNull.NULL) : one.equalTo(other);
  }
}
