package io.binnacle.admission.webhook;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import java.util.List;
import java.util.Optional;

/// Creates the errors of webhook calls, in kube-apiserver's words.
final class WebhookErrors {
  private static final int BAD_REQUEST = 400;
  private static final int INTERNAL_ERROR = 500;

  /// The highest status that HTTP can express.
  private static final int LAST_HTTP_STATUS = 999;

  private static final int SERVICE_UNAVAILABLE = 503;

  private WebhookErrors() {}

  /// Returns the error for an unusable response. The `failurePolicy` then decides whether the
  /// request fails.
  ///
  /// @param reason why the response is unusable, in kube-apiserver's words
  static CallFailure unusable(String reason) {
    return new CallFailure(reason, SERVICE_UNAVAILABLE);
  }

  /// Returns the error for a request that the webhook denied.
  ///
  /// @param result the webhook's own error; empty if it gave none
  static Status denied(String webhook, Optional<Status> result) {
    String deniedBy = "admission webhook \"" + webhook + "\" denied the request";
    Status webhookStatus = result.orElseGet(() -> Status.failure(BAD_REQUEST, "", ""));
    String explanation =
        webhookStatus.message().isEmpty() ? webhookStatus.reason() : webhookStatus.message();
    return new Status(
        webhookStatus.code() > LAST_HTTP_STATUS
            ? INTERNAL_ERROR
            : Math.max(webhookStatus.code(), BAD_REQUEST),
        webhookStatus.reason(),
        explanation.isEmpty() ? deniedBy + " without explanation" : deniedBy + ": " + explanation,
        webhookStatus.details());
  }

  /// Returns the error for a dry run that would call a webhook with side effects.
  static Status dryRunUnsupported(String webhook) {
    return Status.failure(
        BAD_REQUEST,
        "BadRequest",
        "admission webhook \"" + webhook + "\" does not support dry run");
  }

  static Status internal(String message) {
    return new Status(
        INTERNAL_ERROR,
        "InternalError",
        "Internal error occurred: " + message,
        Optional.of(
            new Status.Details("", "", "", "", List.of(new Status.Cause("", message, "")), 0)));
  }

  /// Returns the error for a request whose timeout has passed.
  static Status timeout() {
    return new Status(
        504,
        "Timeout",
        "Timeout: request did not complete within the allotted timeout",
        Optional.of(new Status.Details("", "", "", "", List.of(), 0)));
  }

  /// Returns the error for `matchConditions` that cannot be evaluated. Unlike
  /// [io.binnacle.admission.AdmissionErrors#forbidden], it does not name a new object by its
  /// `generateName`.
  static Status forbidden(AdmissionRequest request, String reason) {
    GroupVersionResource resource = request.resource();
    String name = request.key().name();
    String object =
        name.isEmpty()
            ? resource.qualifiedResource()
            : resource.qualifiedResource() + " \"" + name + "\"";
    return new Status(
        403,
        "Forbidden",
        object + " is forbidden: " + reason,
        Optional.of(Status.Details.of(name, resource.group(), resource.resource())));
  }
}
