package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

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
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The admission plugin PodSecurity: holds pods to the level of the Pod Security Standards that
/// their namespace's labels name, and warns of controllers whose pods will be refused. Thread-safe.
public final class PodSecurityAdmission implements ValidatingAdmission {
  private static final String PODS = "pods";
  private static final String NAMESPACES = "namespaces";

  /// The subresources of pods that do not change what runs in them.
  private static final Set<String> IGNORED_SUBRESOURCES =
      Set.of("exec", "attach", "binding", "eviction", "log", "portforward", "proxy", "status");

  private static final String[] TEMPLATE = {"spec", "template"};

  /// Where controllers have the template of their pods.
  private static final Map<String, String[]> TEMPLATES =
      Map.of(
          "replicationcontrollers", TEMPLATE,
          "podtemplates", new String[] {"template"},
          "replicasets.apps", TEMPLATE,
          "deployments.apps", TEMPLATE,
          "statefulsets.apps", TEMPLATE,
          "daemonsets.apps", TEMPLATE,
          "jobs.batch", TEMPLATE,
          "cronjobs.batch", new String[] {"spec", "jobTemplate", "spec", "template"});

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
    if (operation != Operation.CREATE && operation != Operation.UPDATE) {
      return false;
    }
    String name = resource.qualifiedResource();
    return name.equals(PODS)
        ? !IGNORED_SUBRESOURCES.contains(subresource)
        : subresource.isEmpty() && (name.equals(NAMESPACES) || TEMPLATES.containsKey(name));
  }

  @Override
  public Verdict validate(AdmissionRequest request, AdmissionContext context) throws SpiException {
    String resource = request.resource().qualifiedResource();
    if (resource.equals(NAMESPACES)) {
      return namespaces.validate(request, context);
    }
    Optional<String> exemption = exemption(request);
    if (exemption.isPresent()) {
      return exempt(exemption.get(), request, context);
    }
    return resource.equals(PODS)
        ? validatePod(request, context)
        : validateController(request, context);
  }

  private Optional<String> exemption(AdmissionRequest request) {
    if (exemptions.namespaces().contains(request.key().namespace())) {
      return Optional.of("namespace");
    }
    return exemptions.usernames().contains(request.user().name())
        ? Optional.of("user")
        : Optional.empty();
  }

  private Verdict exempt(String reason, AdmissionRequest request, AdmissionContext context) {
    metrics.countExemption(request);
    context.annotateAudit(PolicyLabels.PREFIX + "exempt", reason);
    return Verdict.allowed();
  }

  private Verdict validatePod(AdmissionRequest request, AdmissionContext context) {
    PolicyLabels labels;
    try {
      labels = labels(context);
    } catch (SpiException e) {
      metrics.countError(/* fatal= */ true, request);
      return new Verdict.Denied(namespaceUnknown(request));
    }
    if (labels.errors().isEmpty() && labels.policy().isPrivileged()) {
      metrics.countPrivileged(request);
      context.annotateAudit(PodEvaluation.ENFORCED, LevelVersion.PRIVILEGED.toString());
      return Verdict.allowed();
    }
    Pod pod = object(request, Pod.TYPE);
    if (request.operation() == Operation.UPDATE
        && !PodUpdate.isSignificant(pod.spec(), oldObject(request, Pod.TYPE).spec())) {
      return Verdict.allowed();
    }
    return evaluate(pod, labels, request, context, /* enforces= */ true);
  }

  /// Controllers are never refused: only the pods that they create are.
  private Verdict validateController(AdmissionRequest request, AdmissionContext context) {
    PolicyLabels labels;
    try {
      labels = labels(context);
    } catch (SpiException e) {
      metrics.countError(/* fatal= */ true, request);
      context.annotateAudit(
          PodEvaluation.ERROR,
          "failed to lookup namespace \"" + request.key().namespace() + "\": " + e.getMessage());
      return Verdict.allowed();
    }
    NamespacePolicy policy = labels.policy();
    if (labels.errors().isEmpty()
        && policy.warn().isPrivileged()
        && policy.audit().isPrivileged()) {
      return Verdict.allowed();
    }
    String[] path = TEMPLATES.getOrDefault(request.resource().qualifiedResource(), TEMPLATE);
    Optional<ObjectValue> template = request.object().flatMap(object -> object.object(path));
    return template.isPresent()
        ? evaluate(Pod.of(template.get()), labels, request, context, /* enforces= */ false)
        : Verdict.allowed();
  }

  private Verdict evaluate(
      Pod pod,
      PolicyLabels labels,
      AdmissionRequest request,
      AdmissionContext context,
      boolean enforces) {
    if (pod.spec().runtimeClassName().filter(exemptions.runtimeClasses()::contains).isPresent()) {
      return exempt("runtimeClass", request, context);
    }
    return evaluation.evaluate(PodTemplate.of(pod), labels, request, context, enforces);
  }

  private PolicyLabels labels(AdmissionContext context) throws SpiException {
    return PolicyLabels.of(
        Namespace.of(context.namespace().orElse(ObjectValue.empty())), defaultPolicy);
  }

  private static Status namespaceUnknown(AdmissionRequest request) {
    String namespace = request.key().namespace();
    return Status.failure(
        500,
        "InternalError",
        "Internal error occurred: failed to lookup namespace \"" + namespace + "\"");
  }
}
