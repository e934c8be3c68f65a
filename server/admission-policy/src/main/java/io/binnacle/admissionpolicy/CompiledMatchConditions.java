package io.binnacle.admissionpolicy;

import io.binnacle.cel.AdmissionVariables;
import io.binnacle.cel.value.CelNull;
import io.binnacle.kernel.admission.KernelAdmissionContext;
import io.binnacle.kernel.metrics.MatchConditionMeter;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MatchConditions;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.Map;
import java.util.Optional;

/// The `matchConditions` of a webhook. Immutable and thread-safe.
public final class CompiledMatchConditions implements MatchConditions {
  private final String webhook;
  private final MatchConditionList conditions;
  private final Authorizer authorizer;

  /// @param webhook the webhook as it stands in its configuration
  /// @param authorizer checks permissions for the CEL variable `authorizer`
  public CompiledMatchConditions(
      KubernetesVersion version, ObjectValue webhook, Authorizer authorizer) {
    this.webhook = webhook.text("name").orElse("");
    this.conditions = MatchConditionList.of(webhook, AdmissionVariables.ofWebhook(version));
    this.authorizer = authorizer;
  }

  @Override
  public boolean match(AdmissionRequest request, AdmissionContext context) throws PolicyFailure {
    if (conditions.isEmpty()) {
      return true;
    }
    AdmissionRequest original = request;
    MatchConditionMeter meter = MatchConditionMeter.NONE;
    if (context instanceof KernelAdmissionContext kernelContext) {
      original = kernelContext.original();
      meter = kernelContext.webhookConditions(webhook);
    }
    // Like upstream, `namespaceObject` is null, and `request.resource` is what the client
    // addressed.
    ExpressionEvaluator.Inputs inputs =
        new ExpressionEvaluator.Inputs(
            new RequestValues(original, request, original.resource()),
            CelNull.NULL,
            CelNull.NULL,
            Optional.of(new CachingAuthorizer(authorizer)));
    boolean matches =
        conditions.match(
            new ExpressionEvaluator(
                inputs,
                Map.of(),
                () -> context.remainingTime().isZero(),
                MatchConditionList.BUDGET),
            meter);
    if (!matches) {
      meter.countExclusion();
    }
    return matches;
  }
}
