package io.binnacle.spi.authorization;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;

/// Thrown by an authorizer that cannot evaluate a request, for example because a webhook does not
/// respond. Unless another authorizer allows the request, the request fails with status 500, so
/// that clients try again; an access review shows the message as `evaluationError`.
public final class EvaluationException extends SpiException {
  private static final long serialVersionUID = 1;

  private final boolean isDenial;

  /// @param isDenial whether no other authorizer may allow the request
  public EvaluationException(String message, boolean isDenial, Throwable cause) {
    super(ErrorKind.UNAVAILABLE, "NOT_EVALUATED", message, cause);
    this.isDenial = isDenial;
  }

  /// Whether no other authorizer may allow the request.
  public boolean isDenial() {
    return isDenial;
  }
}
