package io.binnacle.admission.tolerationrestriction;

import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;

import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Namespace;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The admission plugin PodTolerationRestriction: gives new pods the default tolerations of their
/// namespace, and refuses tolerations that their namespace does not allow. Thread-safe.
public final class PodTolerationRestriction implements MutatingAdmission, ValidatingAdmission {
  private static final String DEFAULTS = "scheduler.alpha.kubernetes.io/defaultTolerations";
  private static final String ALLOWED = "scheduler.alpha.kubernetes.io/tolerationsWhitelist";
  private static final Toleration MEMORY_PRESSURE =
      new Toleration(
          "node.kubernetes.io/memory-pressure", "Exists", "", Taint.NO_SCHEDULE, Optional.empty());

  private final List<Toleration> clusterDefaults;
  private final List<Toleration> clusterAllowed;
  private final PluginContext server;

  public PodTolerationRestriction(PodTolerationRestrictionSettings settings, PluginContext server) {
    this.clusterDefaults = tolerations(settings.defaultTolerations());
    this.clusterAllowed = tolerations(settings.whitelist());
    this.server = server;
  }

  private static List<Toleration> tolerations(List<ConfiguredToleration> configured) {
    return configured.stream().map(ConfiguredToleration::toleration).toList();
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isCreateOrUpdate(operation)
        && resource.equals(Pod.TYPE.resource())
        && subresource.isEmpty();
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    AdmissionContext context = request.context();
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    List<Toleration> added = new ArrayList<>();
    if (request.operation() == Operation.CREATE) {
      added.addAll(ofNamespace(DEFAULTS, context).orElse(clusterDefaults));
    }
    if (!PodResources.isBestEffort(pod)) {
      // Kubelets under memory pressure evict best-effort pods only.
      added.add(MEMORY_PRESSURE);
    }
    List<Toleration> declared = Toleration.of(pod);
    List<Toleration> merged = added.isEmpty() ? declared : Toleration.merge(declared, added);
    Optional<Status> refusal = refusal(merged, context);
    if (refusal.isPresent()) {
      return new Mutation.Denied(refusal.get());
    }
    return merged.equals(declared)
        ? new Mutation.Unchanged()
        : new Mutation.Changed(Toleration.replaceAll(pod, merged), List.of());
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    List<Toleration> tolerations = Toleration.of(request.object().orElse(ObjectValue.empty()));
    return refusal(tolerations, request.context())
        .<Verdict>map(Verdict.Denied::new)
        .orElse(Verdict.allowed());
  }

  private Optional<Status> refusal(List<Toleration> tolerations, AdmissionContext context)
      throws SpiException {
    if (tolerations.isEmpty()) {
      return Optional.empty();
    }
    Optional<List<Toleration>> ofNamespace = ofNamespace(ALLOWED, context);
    List<Toleration> allowed = ofNamespace.orElse(clusterAllowed);
    if (allowed.isEmpty()
        || tolerations.stream()
            .allMatch(toleration -> allowed.stream().anyMatch(wide -> wide.covers(toleration)))) {
      return Optional.empty();
    }
    return Optional.of(
        Status.failure(
            500,
            "",
            "pod tolerations (possibly merged with namespace default tolerations) conflict with its"
                + " "
                + (ofNamespace.isPresent() ? "namespace" : "cluster")
                + " whitelist"));
  }

  /// Returns the tolerations in an annotation of the request's namespace; empty if it does not have
  /// the annotation.
  private Optional<List<Toleration>> ofNamespace(String annotation, AdmissionContext context)
      throws SpiException {
    Namespace namespace = Namespace.of(context.namespace().orElse(ObjectValue.empty()));
    Optional<String> text = namespace.annotation(annotation);
    if (text.isEmpty() || text.get().isEmpty()) {
      return text.map(_ -> List.of());
    }
    String source = "annotation " + annotation + " of namespace " + namespace.name();
    ObjectValue parsed = server.parseObject(source, "{\"tolerations\": " + text.get() + "}");
    List<Toleration> tolerations = new ArrayList<>();
    for (var toleration : PodSpec.of(parsed).tolerations()) {
      try {
        tolerations.add(ConfiguredToleration.of(Toleration.parse(toleration.json())).toleration());
      } catch (IllegalArgumentException e) {
        throw SpiException.misconfigured(source + ": " + e.getMessage());
      }
    }
    return Optional.of(tolerations);
  }
}
