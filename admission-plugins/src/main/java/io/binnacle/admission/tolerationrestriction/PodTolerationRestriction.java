package io.binnacle.admission.tolerationrestriction;

import io.binnacle.admission.Tolerations;
import io.binnacle.apimachinery.pod.PodResources;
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
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The admission plugin PodTolerationRestriction: gives new pods the default tolerations of their
/// namespace, and refuses tolerations that their namespace does not allow. Thread-safe.
final class PodTolerationRestriction implements MutatingAdmission, ValidatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final String DEFAULTS = "scheduler.alpha.kubernetes.io/defaultTolerations";
  private static final String ALLOWED = "scheduler.alpha.kubernetes.io/tolerationsWhitelist";
  private static final Value MEMORY_PRESSURE =
      ObjectValue.builder()
          .put("key", "node.kubernetes.io/memory-pressure")
          .put("operator", "Exists")
          .put("effect", "NoSchedule")
          .build();

  private final List<Value> clusterDefaults;
  private final List<Value> clusterAllowed;
  private final PluginContext server;

  PodTolerationRestriction(
      List<Toleration> clusterDefaults, List<Toleration> clusterAllowed, PluginContext server) {
    this.clusterDefaults = values(clusterDefaults);
    this.clusterAllowed = values(clusterAllowed);
    this.server = server;
  }

  private static List<Value> values(List<Toleration> tolerations) {
    return tolerations.stream().<Value>map(Toleration::toValue).toList();
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return (operation == Operation.CREATE || operation == Operation.UPDATE)
        && resource.equals(PODS)
        && subresource.isEmpty();
  }

  @Override
  public Mutation mutate(AdmissionRequest request, AdmissionContext context) throws SpiException {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    List<Value> added = new ArrayList<>();
    if (request.operation() == Operation.CREATE) {
      added.addAll(ofNamespace(DEFAULTS, context).orElse(clusterDefaults));
    }
    if (!PodResources.isBestEffort(pod)) {
      // Kubelets under memory pressure evict best-effort pods only.
      added.add(MEMORY_PRESSURE);
    }
    List<Value> declared = pod.items("spec", "tolerations");
    List<Value> merged = added.isEmpty() ? declared : Tolerations.merge(declared, added);
    Optional<Status> refusal = refusal(merged, context);
    if (refusal.isPresent()) {
      return new Mutation.Denied(refusal.get());
    }
    return merged.equals(declared)
        ? new Mutation.Unchanged()
        : new Mutation.Changed(pod.withAt(new ListValue(merged), "spec", "tolerations"), List.of());
  }

  @Override
  public Verdict validate(AdmissionRequest request, AdmissionContext context) throws SpiException {
    List<Value> tolerations =
        request.object().orElse(ObjectValue.empty()).items("spec", "tolerations");
    return refusal(tolerations, context)
        .<Verdict>map(Verdict.Denied::new)
        .orElse(Verdict.allowed());
  }

  private Optional<Status> refusal(List<Value> tolerations, AdmissionContext context)
      throws SpiException {
    if (tolerations.isEmpty()) {
      return Optional.empty();
    }
    Optional<List<Value>> ofNamespace = ofNamespace(ALLOWED, context);
    List<Value> allowed = ofNamespace.orElse(clusterAllowed);
    if (allowed.isEmpty()
        || tolerations.stream()
            .allMatch(
                toleration ->
                    allowed.stream().anyMatch(wide -> Tolerations.covers(wide, toleration)))) {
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
  private Optional<List<Value>> ofNamespace(String annotation, AdmissionContext context)
      throws SpiException {
    ObjectValue namespace = context.namespace().orElse(ObjectValue.empty());
    Optional<String> text = namespace.text("metadata", "annotations", annotation);
    if (text.isEmpty() || text.get().isEmpty()) {
      return text.map(_ -> List.of());
    }
    String source =
        "annotation "
            + annotation
            + " of namespace "
            + namespace.text("metadata", "name").orElse("");
    ObjectValue parsed = server.parseObject(source, "{\"tolerations\": " + text.get() + "}");
    List<Value> tolerations = new ArrayList<>();
    for (Value toleration : parsed.items("tolerations")) {
      try {
        tolerations.add(
            Toleration.of(toleration instanceof ObjectValue object ? object : ObjectValue.empty())
                .toValue());
      } catch (IllegalArgumentException e) {
        throw SpiException.misconfigured(source + ": " + e.getMessage());
      }
    }
    return Optional.of(tolerations);
  }
}
