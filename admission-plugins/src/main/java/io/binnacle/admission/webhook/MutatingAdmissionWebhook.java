package io.binnacle.admission.webhook;

import io.binnacle.admission.webhook.WebhookIndex.Match;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/// The admission plugin MutatingAdmissionWebhook: calls the webhooks of
/// MutatingWebhookConfigurations one after the other. Each receives the object with the changes of
/// those before it.
public final class MutatingAdmissionWebhook extends WebhookAdmission implements MutatingAdmission {
  private static final String AUDIT_KEY_PREFIX = "mutation.webhook.admission.k8s.io/";

  private final FailurePolicy failurePolicy = new FailurePolicy();

  /// The result of a round of calls. Each change of the object gives it the next version number, so
  /// a webhook has missed a change if the version that it left is not the current one.
  ///
  /// @param versionLeftBy the version after the call of each webhook with the reinvocation policy
  ///   `IfNeeded`, by its ID
  private record Round(
      Optional<ObjectValue> object, int version, Map<String, Integer> versionLeftBy) {
    static final Round NONE = new Round(Optional.empty(), 0, Map.of());
  }

  public MutatingAdmissionWebhook(WebhookSettings settings, PluginContext context) {
    super(/* mutating= */ true, settings, context);
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return mayIntercept(resource);
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    AdmissionContext context = request.context();
    try {
      List<Match> matches = find(request, context);
      if (matches.isEmpty()) {
        return new Mutation.Unchanged();
      }
      Optional<ObjectValue> object;
      if (context.isReinvocation()) {
        object = callAgain(context.state(Round.class, () -> Round.NONE), matches, request, context);
      } else {
        Round first = callEach(matches, (_, _) -> true, request, context);
        context.state(Round.class, () -> first);
        object = first.object();
      }
      return object.equals(request.object())
          ? new Mutation.Unchanged()
          : new Mutation.Changed(object.orElseThrow(), List.of());
    } catch (RequestRefused e) {
      return new Mutation.Denied(e.status());
    }
  }

  @Override
  public boolean seesDeleteAndConnect() {
    return true;
  }

  /// Calls the webhooks that have missed a change, and returns the object as they leave it.
  private Optional<ObjectValue> callAgain(
      Round first, List<Match> matches, AdmissionRequest request, AdmissionContext context)
      throws RequestRefused {
    int atStart = first.version() + (first.object().equals(request.object()) ? 0 : 1);
    BiPredicate<Webhook, Integer> hasMissedChange =
        (webhook, changes) ->
            first.versionLeftBy().getOrDefault(webhook.id(), Integer.MAX_VALUE) < atStart + changes;
    return callEach(matches, hasMissedChange, request, context).object();
  }

  /// @param isWanted whether to call a webhook, given the number of changes in this round so far
  private Round callEach(
      List<Match> matches,
      BiPredicate<Webhook, Integer> isWanted,
      AdmissionRequest request,
      AdmissionContext context)
      throws RequestRefused {
    VersionedRequest current = new VersionedRequest(request, context);
    int version = 0;
    Map<String, Integer> versionLeftBy = new HashMap<>();
    for (Match match : matches) {
      Optional<WebhookInvocation> invocation = WebhookSelection.select(match, current, context);
      if (invocation.isPresent() && isWanted.test(match.webhook(), version)) {
        Optional<AdmissionRequest> changed = mutateWith(invocation.get(), context);
        if (changed.isPresent()) {
          current = current.withObjectOf(changed.get());
          version++;
          context.requestReinvocation();
        }
        if (match.webhook().isReinvocable()) {
          versionLeftBy.putIfAbsent(match.webhook().id(), version);
        }
      }
    }
    Optional<ObjectValue> result = current.original().object();
    return new Round(
        version == 0 ? result : result.map(object -> context.normalize(request, object)),
        version,
        versionLeftBy);
  }

  /// Calls one webhook.
  ///
  /// @return the request as the webhook changed it; empty if it changed nothing
  private Optional<AdmissionRequest> mutateWith(
      WebhookInvocation invocation, AdmissionContext context) throws RequestRefused {
    Webhook webhook = invocation.webhook();
    Outcome outcome = call(invocation, context);
    Optional<AdmissionRequest> changed =
        outcome instanceof Outcome.Allowed allowed ? allowed.changed() : Optional.empty();
    String key = AUDIT_KEY_PREFIX + invocation.auditKey(context);
    context.annotateAudit(key, invocation.auditValue("\"mutated\":" + changed.isPresent()));
    Optional<Status> refusal = failurePolicy.refusal(webhook, outcome, context);
    if (refusal.isPresent()) {
      throw new RequestRefused(refusal.get());
    }
    if (outcome instanceof Outcome.Failed) {
      context.annotateAudit("failed-open." + key, webhook.name());
    }
    return changed;
  }
}
