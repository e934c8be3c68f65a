package io.binnacle.admission.webhook;

import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import java.util.Optional;

/// Decides whether a request fails after the call of a webhook, by the `failurePolicy` if the call
/// failed. Logs failed calls. Thread-safe.
final class FailurePolicy {
  private final WebhookFailureLog failures = new WebhookFailureLog(System::nanoTime);

  /// Returns the error for the request; empty if the request may go on.
  Optional<Status> refusal(Webhook webhook, Outcome outcome, AdmissionContext context) {
    return switch (outcome) {
      case Outcome.Allowed _ -> Optional.empty();
      case Outcome.Denied denied -> Optional.of(denied.status());
      case Outcome.Unsupported unsupported -> Optional.of(unsupported.status());
      case Outcome.Failed failed -> refusal(webhook, failed.cause(), context);
    };
  }

  private Optional<Status> refusal(Webhook webhook, CallFailure failure, AdmissionContext context) {
    failures.log(webhook, String.valueOf(failure.getMessage()));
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
