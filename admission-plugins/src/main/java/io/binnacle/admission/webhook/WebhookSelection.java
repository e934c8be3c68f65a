package io.binnacle.admission.webhook;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.admission.webhook.WebhookIndex.Match;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MatchConditions;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Decides which of the webhooks whose rules match a request are called: those whose selectors and
/// `matchConditions` match too. Pure.
final class WebhookSelection {
  private static final String NAMESPACES = "namespaces";

  private WebhookSelection() {}

  /// Returns the call of a webhook; empty if the webhook is not for this request.
  ///
  /// @throws RequestRefused when that cannot be decided
  static Optional<WebhookInvocation> select(
      Match match, VersionedRequest request, AdmissionContext context) throws RequestRefused {
    Webhook webhook = match.webhook();
    AdmissionRequest original = request.original();
    if (!selectsObject(webhook.objectSelector(), original)
        || !selectsNamespace(webhook.namespaceSelector(), original, context)) {
      return Optional.empty();
    }
    AdmissionRequest converted = request.convertedTo(match.equivalent());
    return webhook.conditions().isEmpty()
            || meetsConditions(webhook, webhook.conditions().get(), original, converted, context)
        ? Optional.of(new WebhookInvocation(webhook, match.position(), converted, original))
        : Optional.empty();
  }

  /// Returns whether the selector matches the old or the new object.
  private static boolean selectsObject(LabelSelector selector, AdmissionRequest request) {
    if (selector.selectsEverything()) {
      return true;
    }
    // The object of a connect request is its options, which no selector matches.
    return request.operation() != Operation.CONNECT
        && (request.object().filter(selector::selects).isPresent()
            || request.oldObject().filter(selector::selects).isPresent());
  }

  /// Returns whether the request's namespace is selected. Cluster-scoped objects always are, except
  /// Namespaces, which have labels themselves.
  private static boolean selectsNamespace(
      LabelSelector selector, AdmissionRequest request, AdmissionContext context)
      throws RequestRefused {
    boolean isNamespace = request.resource().resource().equals(NAMESPACES);
    if (selector.selectsEverything() || (request.key().namespace().isEmpty() && !isNamespace)) {
      return true;
    }
    if (isNamespace && request.key().namespace().isEmpty()) {
      boolean writes =
          request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE;
      Optional<ObjectValue> labelled =
          writes && request.subresource().isEmpty() ? request.object() : request.oldObject();
      return selector.selects(labelled.orElse(ObjectValue.empty()));
    }
    return selector.selects(namespace(request, context));
  }

  private static ObjectValue namespace(AdmissionRequest request, AdmissionContext context)
      throws RequestRefused {
    try {
      return context.namespace().orElse(ObjectValue.empty());
    } catch (SpiException e) {
      throw new RequestRefused(
          e.kind() == ErrorKind.CALLER
              ? AdmissionErrors.notFound("namespaces", request.key().namespace())
              : WebhookErrors.internal(String.valueOf(e.getMessage())));
    }
  }

  private static boolean meetsConditions(
      Webhook webhook,
      MatchConditions conditions,
      AdmissionRequest original,
      AdmissionRequest converted,
      AdmissionContext context)
      throws RequestRefused {
    try {
      return conditions.match(converted, context);
    } catch (SpiException e) {
      if (webhook.failsOpen()) {
        return false;
      }
      // As in kube-apiserver, the error does not name a new object by its `generateName`.
      throw new RequestRefused(
          AdmissionErrors.forbidden(
              original.resource(), original.key().name(), String.valueOf(e.getMessage())));
    }
  }
}
