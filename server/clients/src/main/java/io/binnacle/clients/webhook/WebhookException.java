package io.binnacle.clients.webhook;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;

/// Thrown when a webhook cannot be called or its response cannot be used, with the error message of
/// upstream.
public final class WebhookException extends SpiException {
  private static final long serialVersionUID = 1;
  private static final int SERVICE_UNAVAILABLE = 503;

  private final int statusCode;

  public WebhookException(String message) {
    this(message, SERVICE_UNAVAILABLE);
  }

  /// @param statusCode the HTTP status of the webhook's response
  public WebhookException(String message, int statusCode) {
    super(ErrorKind.UNAVAILABLE, "WEBHOOK", message);
    this.statusCode = statusCode;
  }

  public WebhookException(String message, Throwable cause) {
    super(ErrorKind.UNAVAILABLE, "WEBHOOK", message, cause);
    this.statusCode = SERVICE_UNAVAILABLE;
  }

  /// Returns the message, which is never null.
  public String message() {
    return String.valueOf(getMessage());
  }

  /// Returns the HTTP status of the error that the webhook responded with; 503 if the webhook gave
  /// no such response.
  int statusCode() {
    return statusCode;
  }
}
