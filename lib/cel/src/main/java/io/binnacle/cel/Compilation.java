package io.binnacle.cel;

/// The result of compiling an expression.
public sealed interface Compilation {
  /// The expression is valid.
  record Compiled(Program program) implements Compilation {}

  /// The expression has errors.
  ///
  /// @param listing the errors as kube-apiserver formats them, with positions and source lines
  record Refused(String listing) implements Compilation {}
}
