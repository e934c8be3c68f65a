package io.binnacle.auth;

import java.io.Serial;

/// Thrown for a token that is refused.
public final class InvalidTokenException extends Exception {
  @Serial private static final long serialVersionUID = 1;

  /// @param reason the error, in kube-apiserver's words
  public InvalidTokenException(String reason) {
    super(reason);
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
