package io.binnacle.cel.step;

import io.binnacle.cel.value.CelValue;

/// The result of an evaluation.
///
/// @param value the value, or an error
/// @param cost the cost; higher than the limit if the evaluation was cancelled because of it
public record Evaluation(CelValue value, long cost) {}
