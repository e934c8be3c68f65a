package io.binnacle.auth.oidc;

import java.io.Serial;

/// Thrown for a token that is refused.
final class InvalidTokenException extends Exception {
  @Serial private static final long serialVersionUID = 1;

  /// @param reason the error, in kube-apiserver's words
  InvalidTokenException(String reason) {
    super(reason);
  }

  String reason() {
    return String.valueOf(getMessage());
  }
}
