package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;

import io.binnacle.admission.podsecurity.PodSecuritySettings.Exemptions;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedReader;
import io.binnacle.views.core.v1.Namespace;
import io.binnacle.views.core.v1.Pod;
import java.util.Optional;

/// The admission plugin PodSecurity: holds pods to the level of the Pod Security Standards that
/// their namespace's labels name, and warns of controllers whose pods will be refused. Thread-safe.
public final class PodSecurityAdmission implements ValidatingAdmission {
  private final NamespacePolicy defaultPolicy;
  private final Exemptions exemptions;
  private final PodSecurityMetrics metrics;
  private final PodEvaluation evaluation;
  private final NamespaceLabelCheck namespaces;

  public PodSecurityAdmission(PodSecuritySettings settings, PluginContext context) {
    this.defaultPolicy = settings.defaultPolicy();
    this.exemptions = settings.exemptions().orElse(Exemptions.NONE);
    KubernetesVersion served = context.kubernetesFeatures().version();
    PodSecurityStandards standards = new PodSecurityStandards(served);
    this.metrics = new PodSecurityMetrics(served, context.kubernetesMeters());
    this.evaluation = new PodEvaluation(standards, metrics);
    this.namespaces =
        new NamespaceLabelCheck(
            defaultPolicy,
            exemptions,
            new ExistingPods(
                standards,
                new TypedReader(context.objects()),
                context.ticker(),
                HashTables.setOf(exemptions.runtimeClasses())));
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    boolean isNamespace =
        resource.qualifiedResource().equals("namespaces") && subresource.isEmpty();
    return isCreateOrUpdate(operation)
        && (isNamespace
            || PodSource.of(resource)
                .filter(each -> each.isChangedThrough(subresource))
                .isPresent());
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    AdmissionContext context = request.context();
    return PodSource.of(request.resource())
        .map(source -> check(source, request, context))
        .orElseGet(() -> namespaces.validate(request, context));
  }

  private Verdict check(PodSource source, AdmissionRequest request, AdmissionContext context) {
    if (exemptions.namespaces().contains(request.key().namespace())) {
      return exempt("namespace", request, context);
    }
    if (exemptions.usernames().contains(request.user().name())) {
      return exempt("user", request, context);
    }
    PolicyLabels labels;
    try {
      Namespace namespace = Namespace.of(context.namespace().orElse(ObjectValue.empty()));
      labels = PolicyLabels.of(namespace, defaultPolicy);
    } catch (SpiException unreadable) {
      return withoutPolicy(source, unreadable, request, context);
    }
    if (labels.allowAll(source.modes())) {
      return unrestricted(source, request, context);
    }
    Optional<Pod> pod = source.podToCheck(request);
    if (pod.isEmpty()) {
      return Verdict.allowed();
    }
    return hasExemptRuntimeClass(pod.get())
        ? exempt("runtimeClass", request, context)
        : evaluation.evaluate(PodTemplate.of(pod.get()), labels, request, context, source);
  }

  private boolean hasExemptRuntimeClass(Pod pod) {
    return pod.spec().runtimeClassName().filter(exemptions.runtimeClasses()::contains).isPresent();
  }

  private Verdict exempt(String reason, AdmissionRequest request, AdmissionContext context) {
    metrics.countExemption(request);
    context.annotateAudit(PolicyLabels.PREFIX + "exempt", reason);
    return Verdict.allowed();
  }

  private Verdict unrestricted(
      PodSource source, AdmissionRequest request, AdmissionContext context) {
    if (source.isEnforced()) {
      metrics.countPrivileged(request);
      context.annotateAudit(PodEvaluation.ENFORCED, LevelVersion.PRIVILEGED.toString());
    }
    return Verdict.allowed();
  }

  /// Rejects what the unknown policy might have rejected.
  private Verdict withoutPolicy(
      PodSource source, SpiException cause, AdmissionRequest request, AdmissionContext context) {
    metrics.countError(/* fatal= */ true, request);
    String failure = "failed to lookup namespace \"" + request.key().namespace() + "\"";
    if (source.isEnforced()) {
      return new Verdict.Denied(
          Status.failure(500, "InternalError", "Internal error occurred: " + failure));
    }
    context.annotateAudit(PodEvaluation.ERROR, failure + ": " + cause.getMessage());
    return Verdict.allowed();
  }
}
