package io.binnacle.clients.http;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.security.cert.CertificateException;

/// A backend, such as a kubelet, a pod or a webhook, could not be reached, or its response is not
/// valid HTTP. The message has Go's wording.
public final class OutboundException extends SpiException {
  private static final long serialVersionUID = 1;

  private final boolean failedToConnect;

  OutboundException(String message, Throwable cause, boolean failedToConnect) {
    super(ErrorKind.UNAVAILABLE, "BACKEND", message, cause);
    this.failedToConnect = failedToConnect;
  }

  /// Returns the error for a connection that could not be opened.
  public static OutboundException whileConnecting(String message, Throwable cause) {
    return new OutboundException(message, cause, /* failedToConnect= */ true);
  }

  /// Returns the error for a failure on an open connection.
  static OutboundException afterConnecting(String message, Throwable cause) {
    return new OutboundException(message, cause, /* failedToConnect= */ false);
  }

  /// Whether no connection could be opened, so that no request was sent.
  public boolean failedToConnect() {
    return failedToConnect;
  }

  /// Whether the backend's certificate failed verification.
  boolean isCertificateRejection() {
    return getCause() instanceof IOException handshake
        && handshake.getCause() instanceof CertificateException;
  }

  /// The message, never null.
  public String message() {
    return String.valueOf(getMessage());
  }
}
