package io.binnacle.cel.step;

import io.binnacle.cel.value.CelValue;

/// Computes the cost of a call from the values of its arguments and its result. The cost of
/// evaluating the arguments is not in it.
@FunctionalInterface
public interface ActualCallCost {
  /// @param first the first argument, which is the receiver of a method; any value if there is none
  /// @param second the second argument; any value if there is none
  long compute(CelValue first, CelValue second, CelValue result);
}
