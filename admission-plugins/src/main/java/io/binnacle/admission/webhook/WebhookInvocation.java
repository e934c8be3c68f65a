package io.binnacle.admission.webhook;

import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;

/// A webhook that must be called for a request.
///
/// @param position the index of the webhook among all webhooks of its kind
/// @param request the request, converted to the version and group that the webhook's rules name
/// @param original the request with the version and group that the client used
record WebhookInvocation(
    Webhook webhook, int position, AdmissionRequest request, AdmissionRequest original) {

  /// Returns the end of the keys of a mutating call's audit annotations.
  String auditKey(AdmissionContext context) {
    return "round_" + (context.isReinvocation() ? 1 : 0) + "_index_" + position;
  }

  /// Returns the JSON of such an annotation. The names need no escaping, since they are DNS names.
  String auditValue(String moreMembers) {
    return "{\"configuration\":\""
        + webhook.configuration()
        + "\",\"webhook\":\""
        + webhook.name()
        + "\","
        + moreMembers
        + "}";
  }
}
