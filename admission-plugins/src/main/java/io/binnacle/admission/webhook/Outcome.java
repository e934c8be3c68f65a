package io.binnacle.admission.webhook;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import java.util.Optional;

/// The result of the call of a webhook.
sealed interface Outcome {

  /// The webhook allows the request.
  ///
  /// @param changed the request as the webhook changed it; empty if it changed nothing
  record Allowed(Optional<AdmissionRequest> changed) implements Outcome {}

  /// The webhook refuses the request.
  record Denied(Status status) implements Outcome {}

  /// The webhook gave no usable response. Its `failurePolicy` decides about the request.
  record Failed(CallFailure cause) implements Outcome {}

  /// The request fails whatever the `failurePolicy` is, e.g. because it is a dry run and the
  /// webhook has side effects.
  record Unsupported(Status status) implements Outcome {}
}
