package io.binnacle.cel.step;

/// Ends an evaluation with an error that no operator can absorb.
final class EvaluationCancelledException extends RuntimeException {
  private static final long serialVersionUID = 1;

  EvaluationCancelledException(String error) {
    super(error, null, false, false);
  }
}
