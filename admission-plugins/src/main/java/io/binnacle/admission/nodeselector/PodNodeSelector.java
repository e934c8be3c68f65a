package io.binnacle.admission.nodeselector;

import static io.binnacle.admission.AdmissionRequests.changed;
import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.admission.nodeselector.NodeLabels.InvalidSelectorException;
import io.binnacle.apimachinery.hash.HashTables;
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
import io.binnacle.views.core.v1.Namespace;
import io.binnacle.views.core.v1.Pod;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The admission plugin PodNodeSelector: adds the node selector of their namespace to new pods, and
/// refuses pods that select nodes which their namespace may not use. Thread-safe.
public final class PodNodeSelector implements MutatingAdmission, ValidatingAdmission {
  private static final String ANNOTATION = "scheduler.alpha.kubernetes.io/node-selector";

  private final Map<String, String> clusterDefault;
  private final Map<String, Map<String, String>> allowed;

  /// @param clusterDefault the labels for pods of namespaces without the annotation
  /// @param allowed the labels that pods may select, by the name of their namespace
  PodNodeSelector(Map<String, String> clusterDefault, Map<String, Map<String, String>> allowed) {
    this.clusterDefault = HashTables.copyOf(clusterDefault);
    this.allowed = HashTables.copyOf(allowed);
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.CREATE
        && resource.equals(Pod.TYPE.resource())
        && subresource.isEmpty();
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    Pod pod = object(request, Pod.TYPE);
    Map<String, String> namespaceSelector;
    try {
      namespaceSelector = namespaceSelector(request.context());
    } catch (InvalidSelectorException e) {
      return new Mutation.Denied(failure(e));
    }
    Map<String, String> merged = new LinkedHashMap<>(pod.spec().nodeSelector());
    namespaceSelector.forEach(merged::putIfAbsent);
    Optional<Status> refusal = refusal(request, merged, namespaceSelector);
    if (refusal.isPresent()) {
      return new Mutation.Denied(refusal.get());
    }
    return merged.equals(pod.spec().nodeSelector())
        ? new Mutation.Unchanged()
        : changed(pod.withSpec(spec -> spec.withNodeSelector(merged)));
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    Map<String, String> selector = object(request, Pod.TYPE).spec().nodeSelector();
    try {
      return refusal(request, selector, namespaceSelector(request.context()))
          .<Verdict>map(Verdict.Denied::new)
          .orElse(Verdict.allowed());
    } catch (InvalidSelectorException e) {
      return new Verdict.Denied(failure(e));
    }
  }

  /// Returns the node selector of the request's namespace.
  private Map<String, String> namespaceSelector(AdmissionContext context)
      throws SpiException, InvalidSelectorException {
    Optional<String> annotation =
        context.namespace().flatMap(found -> Namespace.of(found).annotation(ANNOTATION));
    return annotation.isPresent() ? NodeLabels.parse(annotation.get()) : clusterDefault;
  }

  private Optional<Status> refusal(
      AdmissionRequest request, Map<String, String> labels, Map<String, String> namespaceSelector) {
    if (namespaceSelector.entrySet().stream()
        .anyMatch(
            label ->
                !labels.getOrDefault(label.getKey(), label.getValue()).equals(label.getValue()))) {
      return Optional.of(
          forbidden(
              request, "pod node label selector conflicts with its namespace node label selector"));
    }
    Map<String, String> listed = allowed.getOrDefault(request.key().namespace(), Map.of());
    return listed.isEmpty() || listed.entrySet().containsAll(labels.entrySet())
        ? Optional.empty()
        : Optional.of(
            forbidden(
                request, "pod node label selector labels conflict with its namespace whitelist"));
  }

  /// Returns a 403 that, as upstream's, has no name for a pod whose name is generated later.
  private static Status forbidden(AdmissionRequest request, String reason) {
    return AdmissionErrors.forbidden(request.resource(), object(request).name(), reason);
  }

  private static Status failure(InvalidSelectorException cause) {
    return Status.failure(500, "", String.valueOf(cause.getMessage()));
  }
}
