package io.binnacle.admission.webhook;

import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides whether a request fails after the call of a webhook, by the `failurePolicy` if the call
/// failed. Logs failed calls.
final class FailurePolicy {
  private static final Logger LOG = LoggerFactory.getLogger(FailurePolicy.class);

  private FailurePolicy() {}

  /// Returns the error for the request; empty if the request may go on.
  static Optional<Status> refusal(Webhook webhook, Outcome outcome, AdmissionContext context) {
    return switch (outcome) {
      case Outcome.Allowed _ -> Optional.empty();
      case Outcome.Denied denied -> Optional.of(denied.status());
      case Outcome.Unsupported unsupported -> Optional.of(unsupported.status());
      case Outcome.Failed failed -> refusal(webhook, failed.cause(), context);
    };
  }

  private static Optional<Status> refusal(
      Webhook webhook, CallFailure failure, AdmissionContext context) {
    LOG.atWarn()
        .addKeyValue("webhook", webhook.name())
        .addKeyValue("configuration", webhook.configuration())
        .addKeyValue("reason", failure.getMessage())
        .log(
            webhook.failsOpen()
                ? "an admission webhook failed; its failurePolicy allows the request"
                : "an admission webhook failed; its failurePolicy rejects the request");
    if (context.remainingTime().isZero()) {
      return Optional.of(WebhookErrors.timeout());
    }
    return webhook.failsOpen()
        ? Optional.empty()
        : Optional.of(
            WebhookErrors.internal(
                "failed calling webhook \"" + webhook.name() + "\": " + failure.getMessage()));
  }
}
