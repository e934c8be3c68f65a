package io.binnacle.admission.webhook;

import io.binnacle.admission.webhook.WebhookIndex.Match;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.threads.ParallelLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/// The admission plugin ValidatingAdmissionWebhook: calls the webhooks of
/// ValidatingWebhookConfigurations concurrently. If several deny the request, the client gets the
/// error of the first in their order.
public final class ValidatingAdmissionWebhook extends WebhookAdmission
    implements ValidatingAdmission {
  private static final String FAILED_OPEN = "failed-open.validating.webhook.admission.k8s.io/";

  private final FailurePolicy failurePolicy = new FailurePolicy();

  public ValidatingAdmissionWebhook(WebhookSettings settings, PluginContext context) {
    super(/* mutating= */ false, settings, context);
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return mayIntercept(resource);
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    return validate(request, this::find);
  }

  /// An administrator could delete the other webhooks anyway, and they may be what was deleted.
  @Override
  public Verdict validateRestored(AdmissionRequest request) {
    return validate(request, this::findStatic);
  }

  private interface Search {
    List<Match> find(AdmissionRequest request, AdmissionContext context) throws RequestRefused;
  }

  private Verdict validate(AdmissionRequest request, Search search) {
    AdmissionContext context = request.context();
    Optional<Status> refusal;
    try {
      List<WebhookInvocation> invocations =
          invocations(search.find(request, context), request, context);
      refusal = invocations.isEmpty() ? Optional.empty() : callAll(invocations, context);
    } catch (RequestRefused e) {
      refusal = Optional.of(e.status());
    }
    return refusal.<Verdict>map(Verdict.Denied::new).orElse(Verdict.allowed());
  }

  private List<WebhookInvocation> invocations(
      List<Match> matches, AdmissionRequest request, AdmissionContext context)
      throws RequestRefused {
    if (matches.isEmpty()) {
      return List.of();
    }
    VersionedRequest versioned = new VersionedRequest(request, context);
    List<WebhookInvocation> invocations = new ArrayList<>();
    for (Match match : matches) {
      WebhookSelection.select(match, versioned, context).ifPresent(invocations::add);
    }
    return invocations;
  }

  private Optional<Status> callAll(List<WebhookInvocation> invocations, AdmissionContext context) {
    if (context.remainingTime().isZero()) {
      return Optional.of(WebhookErrors.timeout());
    }
    List<Outcome> outcomes = callConcurrently(invocations, context);
    if (outcomes.size() < invocations.size()) {
      return Optional.of(WebhookErrors.timeout());
    }
    List<Status> refusals = new ArrayList<>();
    for (int i = 0; i < outcomes.size(); i++) {
      Webhook webhook = invocations.get(i).webhook();
      Optional<Status> refusal = failurePolicy.refusal(webhook, outcomes.get(i), context);
      refusal.ifPresent(refusals::add);
      if (refusal.isEmpty() && outcomes.get(i) instanceof Outcome.Failed) {
        context.annotateAudit(FAILED_OPEN + "round_0_index_" + i, webhook.name());
      }
    }
    return refusals.stream().findFirst();
  }

  /// Returns the outcomes in order, without those of calls that an interrupt has prevented.
  private List<Outcome> callConcurrently(
      List<WebhookInvocation> invocations, AdmissionContext context) {
    Map<Integer, Outcome> outcomes = new ConcurrentSkipListMap<>();
    int count = invocations.size();
    try {
      ParallelLoop.run(
          "webhook-call", count, count, i -> outcomes.put(i, call(invocations.get(i), context)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return List.copyOf(outcomes.values());
  }
}
