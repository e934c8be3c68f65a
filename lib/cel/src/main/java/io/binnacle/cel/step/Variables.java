package io.binnacle.cel.step;

import io.binnacle.cel.value.CelValue;
import java.util.Optional;

/// The values of an expression's variables. An evaluation asks for each at most once, when the
/// expression first uses it.
@FunctionalInterface
public interface Variables {
  /// Returns the value of a variable; empty if there is none of this name.
  Optional<CelValue> find(String name);
}
