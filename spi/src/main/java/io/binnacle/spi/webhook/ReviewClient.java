package io.binnacle.spi.webhook;

import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;

/// Sends reviews to the server in a kubeconfig file, with the credentials in that file, as
/// kube-apiserver calls the webhooks for tokens and for authorization. Thread-safe; blocks.
///
/// ```java
/// ObjectValue answer = client.review(tokenReview, Duration.ofSeconds(10));
/// boolean authenticated = answer.flag("status", "authenticated");
/// ```
@FunctionalInterface
public interface ReviewClient {

  /// Sends a review object, such as an `authentication.k8s.io/v1 TokenReview`, and returns the
  /// server's, which has the same kind. While the server is overloaded, fails or resets the
  /// connection, the review is sent again, up to four times.
  ///
  /// @param timeout how long to wait for all attempts together; at most 30 seconds
  /// @throws WebhookClient.CallFailure when there is no usable response; the message is
  ///   kube-apiserver's
  ObjectValue review(ObjectValue review, Duration timeout) throws WebhookClient.CallFailure;
}
