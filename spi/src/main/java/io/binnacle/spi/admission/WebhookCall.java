package io.binnacle.spi.admission;

import java.time.Duration;

/// The call of an admission webhook, as the server's metrics count it.
///
/// @param webhook the name of the webhook
/// @param duration how long it took
/// @param result the effect of the call on the request
/// @param code the HTTP status of the rejection; 200 if the webhook allowed the request
public record WebhookCall(String webhook, Duration duration, Result result, int code) {

  /// The effect of a call on the request.
  public enum Result {
    /// The webhook allowed the request.
    ALLOWED,
    /// The webhook denied the request.
    DENIED,
    /// The call failed, and the webhook's `failurePolicy` is `Fail`.
    FAILED_CLOSED,
    /// The call failed, and the webhook's `failurePolicy` is `Ignore`.
    FAILED_OPEN,
    /// The webhook's response could not be applied to the object.
    SERVER_ERROR
  }
}
