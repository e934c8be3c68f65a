package io.binnacle.cel.step;

import io.binnacle.cel.value.CelValue;

/// A literal, or a part of an expression that was evaluated when it was compiled.
public record Constant(CelValue value) implements Step {
  @Override
  public CelValue evaluate(Frame frame) {
    return value;
  }
}
