package io.binnacle.cel.library;

import io.binnacle.cel.value.CelValue;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The implementation of a function. It is never called with an argument that is an error.
public sealed interface Implementation {
  record Unary(Function<CelValue, CelValue> function) implements Implementation {}

  record Binary(BiFunction<CelValue, CelValue, CelValue> function) implements Implementation {}

  /// A function with any number of arguments.
  record Variadic(Function<CelValue[], CelValue> function) implements Implementation {}
}
