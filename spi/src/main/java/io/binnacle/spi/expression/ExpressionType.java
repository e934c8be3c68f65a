package io.binnacle.spi.expression;

import java.util.Map;

/// The declared type of a variable in expressions, or of a part of its value. Immutable.
public sealed interface ExpressionType {

  /// A type without parts.
  enum Scalar implements ExpressionType {
    /// Any value, which errors show as `any`.
    ANY,
    /// Any value, which errors show as `dyn`.
    DYN,
    BOOL,
    INT,
    DOUBLE,
    STRING
  }

  /// A list.
  record ListOf(ExpressionType element) implements ExpressionType {}

  /// An object whose member names are not known, such as labels.
  record MapOf(ExpressionType value) implements ExpressionType {}

  /// An object with known fields. An expression that reads another field does not compile. A field
  /// whose name is a keyword of CEL, such as `namespace`, is read under that name.
  ///
  /// @param name the name of the type, which errors show; each object type of a compiler needs its
  ///   own
  record ObjectOf(String name, Map<String, ExpressionType> fields) implements ExpressionType {
    public ObjectOf {
      fields = Map.copyOf(fields);
    }
  }
}
