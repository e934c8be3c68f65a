package io.binnacle.cel.step;

import io.binnacle.cel.value.CelValue;

/// A part of a compiled expression. Immutable and thread-safe: the state of an evaluation is in its
/// [Frame].
public interface Step {
  /// Returns the value of this part and adds the cost to the frame.
  CelValue evaluate(Frame frame);
}
