package io.binnacle.cel.step;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelValue;

/// `optional.or(...)` and `optional.orValue(...)`. Their argument is evaluated only if the optional
/// has no value.
///
/// @param unwraps whether the result is the plain value, as for `orValue`, instead of an optional
public record OptionalOr(Step optional, Step alternative, boolean unwraps) implements Step {
  @Override
  public CelValue evaluate(Frame frame) {
    CelValue value = optional.evaluate(frame);
    if (!(value instanceof CelOptional present)) {
      return value instanceof CelError || !VersionChange.CEL_OR_NEEDS_OPTIONAL.isIn(frame.version())
          ? value
          : CelError.NO_OVERLOAD;
    }
    if (!present.hasValue()) {
      return alternative.evaluate(frame);
    }
    return unwraps ? present.value() : present;
  }
}
