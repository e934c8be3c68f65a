package io.binnacle.admission.webhook;

import io.binnacle.admission.webhook.WebhookIndex.Match;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// The admission plugin MutatingAdmissionWebhook: calls the webhooks of
/// MutatingWebhookConfigurations one after the other. Each receives the object with the changes of
/// those before it.
public final class MutatingAdmissionWebhook implements MutatingAdmission, Lifecycle, Checkable {
  private static final String AUDIT_KEY_PREFIX = "mutation.webhook.admission.k8s.io/";

  private final ConfiguredWebhooks webhooks;
  private final FailurePolicy failurePolicy = new FailurePolicy();

  public static MutatingAdmissionWebhook of(WebhookSettings settings, PluginContext context) {
    return new MutatingAdmissionWebhook(
        new ConfiguredWebhooks(
            "mutatingwebhookconfigurations",
            /* mutating= */ true,
            settings.kubeConfigFile(),
            context));
  }

  MutatingAdmissionWebhook(ConfiguredWebhooks webhooks) {
    this.webhooks = webhooks;
  }

  @Override
  public void check() throws SpiException {
    webhooks.check();
  }

  @Override
  public void start() throws SpiException {
    webhooks.start();
  }

  @Override
  public void close() {
    webhooks.close();
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return !WebhookExemptions.isExempt(resource);
  }

  @Override
  public Mutation mutate(AdmissionRequest request, AdmissionContext context) {
    try {
      List<Match> matches = webhooks.find(request, context);
      if (matches.isEmpty()) {
        return new Mutation.Unchanged();
      }
      Optional<ObjectValue> object = callAll(matches, request, context);
      return object.equals(request.object())
          ? new Mutation.Unchanged()
          : new Mutation.Changed(object.orElseThrow(), List.of());
    } catch (RequestRefused e) {
      return new Mutation.Denied(e.status());
    }
  }

  /// Returns the object as the webhooks leave it; empty if the request has none.
  private Optional<ObjectValue> callAll(
      List<Match> matches, AdmissionRequest request, AdmissionContext context)
      throws RequestRefused {
    boolean isSecondRound = context.isReinvocation();
    Reinvocation reinvocation = context.state(Reinvocation.class, Reinvocation::new);
    if (isSecondRound) {
      reinvocation.start(request.object());
    }
    VersionedRequest current = new VersionedRequest(request, context);
    for (Match match : matches) {
      Optional<WebhookInvocation> invocation = WebhookSelection.select(match, current, context);
      if (invocation.isEmpty() || (isSecondRound && !reinvocation.isDue(match.webhook()))) {
        continue;
      }
      Optional<AdmissionRequest> changed = call(invocation.get(), context);
      if (changed.isPresent()) {
        current = current.withObjectOf(changed.get());
        reinvocation.objectChanged();
        context.requestReinvocation();
      }
      reinvocation.wasCalled(match.webhook());
    }
    reinvocation.end(current.original().object());
    return current.original().object();
  }

  /// Calls one webhook.
  ///
  /// @return the request as the webhook changed it; empty if it changed nothing
  private Optional<AdmissionRequest> call(WebhookInvocation invocation, AdmissionContext context)
      throws RequestRefused {
    Webhook webhook = invocation.webhook();
    Outcome outcome = webhooks.call(invocation, context);
    Optional<AdmissionRequest> changed =
        outcome instanceof Outcome.Allowed allowed ? allowed.changed() : Optional.empty();
    int round = context.isReinvocation() ? 1 : 0;
    String key = AUDIT_KEY_PREFIX + "round_" + round + "_index_" + invocation.position();
    context.annotateAudit(key, auditAnnotation(webhook, changed.isPresent()));
    Optional<Status> refusal = failurePolicy.refusal(webhook, outcome, context);
    if (refusal.isPresent()) {
      throw new RequestRefused(refusal.get());
    }
    if (outcome instanceof Outcome.Failed) {
      context.annotateAudit("failed-open." + key, webhook.name());
    }
    return changed;
  }

  /// Returns the JSON of the audit annotation. The names need no escaping, since they are DNS
  /// names.
  private static String auditAnnotation(Webhook webhook, boolean mutated) {
    return "{\"configuration\":\""
        + webhook.configuration()
        + "\",\"webhook\":\""
        + webhook.name()
        + "\",\"mutated\":"
        + mutated
        + "}";
  }
}
