package io.binnacle.cel;

import java.util.Optional;

/// The estimated cost of a call, without the cost of its arguments (`checker.CallEstimate` of
/// cel-go).
///
/// @param resultSize the estimated size of the result; empty if unknown
record CallEstimate(Range cost, Optional<Range> resultSize) {
  static CallEstimate of(Range cost) {
    return new CallEstimate(cost, Optional.empty());
  }

  static CallEstimate of(Range cost, Range resultSize) {
    return new CallEstimate(cost, Optional.of(resultSize));
  }
}
