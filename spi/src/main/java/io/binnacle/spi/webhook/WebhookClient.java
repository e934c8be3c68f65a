package io.binnacle.spi.webhook;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;

/// Calls webhooks as kube-apiserver does: by URL, or by Service without DNS; over TLS, with the
/// webhook's CA certificates; over connections that stay open for the next call. Redirects are not
/// followed. Thread-safe; blocks.
///
/// ```java
/// ObjectValue review = client.call(webhook.object("clientConfig").orElseThrow(), request,
///     Duration.ofSeconds(10));
/// boolean allowed = review.flag("response", "allowed");
/// ```
public interface WebhookClient {

  /// Sends a review object, such as an `admission.k8s.io/v1 AdmissionReview`, and returns the
  /// webhook's, which has the same kind.
  ///
  /// @param clientConfig the field `clientConfig` of a webhook's configuration
  /// @param timeout how long to wait; at most 30 seconds
  /// @throws CallFailure when there is no usable response; the message is kube-apiserver's, such as
  ///   `failed to call webhook: Post "https://…": context deadline exceeded`
  ObjectValue call(ObjectValue clientConfig, ObjectValue review, Duration timeout)
      throws CallFailure;

  /// As [#call(ObjectValue, ObjectValue, Duration)], for a webhook whose name is known.
  ///
  /// @param webhook the webhook's name
  default ObjectValue call(
      String webhook, ObjectValue clientConfig, ObjectValue review, Duration timeout)
      throws CallFailure {
    return call(clientConfig, review, timeout);
  }

  /// The call of a webhook failed.
  final class CallFailure extends SpiException {
    private static final long serialVersionUID = 1;

    private final int statusCode;

    /// @param statusCode the HTTP status of the error that the webhook responded with; 503 if there
    ///   was no such response, 500 if `clientConfig` cannot be used
    public CallFailure(String message, int statusCode, Throwable cause) {
      super(ErrorKind.UNAVAILABLE, "WEBHOOK", message, cause);
      this.statusCode = statusCode;
    }

    /// @param statusCode the HTTP status of the webhook's response; 503 if there was none
    public CallFailure(String message, int statusCode) {
      super(ErrorKind.UNAVAILABLE, "WEBHOOK", message);
      this.statusCode = statusCode;
    }

    /// The HTTP status of the error that the webhook responded with; 503 if there was no such
    /// response, 500 if `clientConfig` cannot be used.
    public int statusCode() {
      return statusCode;
    }
  }
}
