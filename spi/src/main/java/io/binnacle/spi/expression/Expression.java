package io.binnacle.spi.expression;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Value;
import java.util.Map;

/// A compiled expression. Immutable and thread-safe.
public interface Expression {

  /// Returns the expression as it was written.
  String text();

  /// Returns the type of the result as CEL names it: `bool`, `string`, `list(string)`; `dyn` or
  /// `google.protobuf.Any` if the type is known only after the evaluation.
  String resultType();

  /// Returns whether the expression reads a field of a variable by its name, as `claims.email` and
  /// `claims.?email` do.
  boolean reads(String variable, String field);

  /// Evaluates the expression. The evaluation fails when its cost exceeds kube-apiserver's limit
  /// for one expression (1,000,000), or when the thread is interrupted.
  ///
  /// A member whose name is no identifier can be read by its escaped name, such as
  /// `claims.kubernetes__dot__io` for `kubernetes.io`.
  ///
  /// @param variables the values of all declared variables. A whole number is an `int`, unless it
  ///   is a [io.binnacle.spi.value.NumberValue.FloatNumber]
  /// @return the result, which must be a JSON value: an expression that returns a timestamp, a
  ///   duration, bytes or an optional fails
  /// @throws SpiException with kind [io.binnacle.spi.ErrorKind#CALLER] when the evaluation fails;
  ///   the message is kube-apiserver's: `expression 'claims.hd' resulted in error: no such key: hd`
  Value evaluate(Map<String, Value> variables) throws SpiException;
}
