package io.binnacle.admission.webhook;

import io.binnacle.spi.admission.AdmissionRequest;

/// A webhook that must be called for a request.
///
/// @param position the index of the webhook among all webhooks of its kind
/// @param request the request, converted to the version and group that the webhook's rules name
/// @param original the request with the version and group that the client used
record WebhookInvocation(
    Webhook webhook, int position, AdmissionRequest request, AdmissionRequest original) {}
