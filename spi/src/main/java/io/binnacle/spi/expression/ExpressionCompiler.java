package io.binnacle.spi.expression;

import io.binnacle.spi.SpiException;

/// Compiles expressions on one set of variables. Thread-safe.
///
/// Expressions have the functions and macros that kube-apiserver offers in its configuration files.
/// Compiling takes milliseconds: do it when the configuration is read, not for each request.
///
/// ```java
/// ExpressionCompiler compiler =
///     context.expressions(Map.of("claims", new ExpressionType.MapOf(ExpressionType.Scalar.ANY)));
/// Expression rule = compiler.compile("claims.hd == 'example.com'");
/// if (!rule.resultType().equals("bool")) {
///   throw SpiException.misconfigured("must evaluate to bool");
/// }
/// Value result = rule.evaluate(Map.of("claims", claims));
/// ```
@FunctionalInterface
public interface ExpressionCompiler {

  /// Compiles an expression.
  ///
  /// @throws SpiException with kind [io.binnacle.spi.ErrorKind#CALLER] when the expression has
  ///   errors; the message is kube-apiserver's, with positions and the source line, such as
  ///   `compilation failed: ERROR: <input>:1:1: undeclared reference to 'user' (in container '')`
  Expression compile(String text) throws SpiException;
}
