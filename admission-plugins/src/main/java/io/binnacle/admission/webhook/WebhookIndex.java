package io.binnacle.admission.webhook;

import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// All webhooks of one kind in the order in which they are called. Finds those whose rules match a
/// request, and caches the result for later requests with the same attributes. Thread-safe.
final class WebhookIndex {
  /// The number of cached results at which the cache is cleared. Usually there are fewer distinct
  /// requests.
  private static final int MAX_CACHED = 20_000;

  private final List<Webhook> webhooks;
  private final Map<RequestAttributes, List<Match>> cachedMatches = new ConcurrentHashMap<>();

  /// A webhook with a rule that matches a request.
  ///
  /// @param position the index of the webhook among all webhooks of its kind
  /// @param equivalent the resource that the rule names, if the request is to another version or
  ///   group of it
  record Match(Webhook webhook, int position, Optional<EquivalentResource> equivalent) {}

  WebhookIndex(List<Webhook> webhooks) {
    this.webhooks = List.copyOf(webhooks);
  }

  /// Returns the webhooks with a rule that matches a request, in their order.
  List<Match> find(AdmissionRequest request, AdmissionContext context) {
    if (webhooks.isEmpty()) {
      return List.of();
    }
    RequestAttributes attributes = RequestAttributes.of(request, context.equivalentResources());
    List<Match> cached = cachedMatches.get(attributes);
    if (cached != null) {
      return cached;
    }
    if (cachedMatches.size() >= MAX_CACHED) {
      cachedMatches.clear();
    }
    List<Match> found = search(attributes);
    cachedMatches.put(attributes, found);
    return found;
  }

  private List<Match> search(RequestAttributes attributes) {
    List<Match> found = new ArrayList<>();
    for (int i = 0; i < webhooks.size(); i++) {
      Webhook webhook = webhooks.get(i);
      if (webhook.rules().stream()
          .anyMatch(rule -> attributes.match(rule, attributes.resource()))) {
        found.add(new Match(webhook, i, Optional.empty()));
      } else if (webhook.matchesEquivalents()) {
        Optional<EquivalentResource> equivalent = equivalent(webhook, attributes);
        if (equivalent.isPresent()) {
          found.add(new Match(webhook, i, equivalent));
        }
      }
    }
    return List.copyOf(found);
  }

  /// Returns the equivalent resource that a rule matches; the first rule decides.
  private static Optional<EquivalentResource> equivalent(
      Webhook webhook, RequestAttributes attributes) {
    return webhook.rules().stream()
        .flatMap(
            rule ->
                attributes.equivalents().stream()
                    .filter(equivalent -> attributes.match(rule, equivalent.resource())))
        .findFirst();
  }
}
