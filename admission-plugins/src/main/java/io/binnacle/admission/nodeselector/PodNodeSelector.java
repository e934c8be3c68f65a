package io.binnacle.admission.nodeselector;

import io.binnacle.admission.nodeselector.NodeLabels.InvalidSelectorException;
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
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The admission plugin PodNodeSelector: adds the node selector of their namespace to new pods, and
/// refuses pods that select nodes which their namespace may not use. Thread-safe.
public final class PodNodeSelector implements MutatingAdmission, ValidatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final String ANNOTATION = "scheduler.alpha.kubernetes.io/node-selector";

  private final Map<String, String> clusterDefault;
  private final Map<String, Map<String, String>> allowed;

  /// @param clusterDefault the labels for pods of namespaces without the annotation
  /// @param allowed the labels that pods may select, by the name of their namespace
  PodNodeSelector(Map<String, String> clusterDefault, Map<String, Map<String, String>> allowed) {
    this.clusterDefault = Map.copyOf(clusterDefault);
    this.allowed = Map.copyOf(allowed);
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.CREATE && resource.equals(PODS) && subresource.isEmpty();
  }

  @Override
  public Mutation mutate(AdmissionRequest request, AdmissionContext context) throws SpiException {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    Map<String, String> namespaceSelector;
    try {
      namespaceSelector = namespaceSelector(context);
    } catch (InvalidSelectorException e) {
      return new Mutation.Denied(failure(e));
    }
    ObjectValue podSelector = pod.object("spec", "nodeSelector").orElse(ObjectValue.empty());
    ObjectValue merged = podSelector;
    for (Map.Entry<String, String> label : namespaceSelector.entrySet()) {
      if (!podSelector.has(label.getKey())) {
        merged = merged.with(label.getKey(), Value.of(label.getValue()));
      }
    }
    Optional<Status> refusal = refusal(request, merged, namespaceSelector);
    if (refusal.isPresent()) {
      return new Mutation.Denied(refusal.get());
    }
    return merged.equals(podSelector)
        ? new Mutation.Unchanged()
        : new Mutation.Changed(pod.withAt(merged, "spec", "nodeSelector"), List.of());
  }

  @Override
  public Verdict validate(AdmissionRequest request, AdmissionContext context) throws SpiException {
    ObjectValue selector =
        request
            .object()
            .flatMap(pod -> pod.object("spec", "nodeSelector"))
            .orElse(ObjectValue.empty());
    try {
      return refusal(request, selector, namespaceSelector(context))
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
        context.namespace().flatMap(found -> found.text("metadata", "annotations", ANNOTATION));
    return annotation.isPresent() ? NodeLabels.parse(annotation.get()) : clusterDefault;
  }

  private Optional<Status> refusal(
      AdmissionRequest request, ObjectValue selector, Map<String, String> namespaceSelector) {
    Map<String, String> labels = new HashMap<>();
    selector.names().forEach(name -> labels.put(name, selector.text(name).orElse("")));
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
    String name = request.object().flatMap(pod -> pod.text("metadata", "name")).orElse("");
    String pod = name.isEmpty() ? "pods" : "pods \"" + name + "\"";
    return new Status(
        403,
        "Forbidden",
        pod + " is forbidden: " + reason,
        Optional.of(Status.Details.of(name, "", "pods")));
  }

  private static Status failure(InvalidSelectorException cause) {
    return Status.failure(500, "", String.valueOf(cause.getMessage()));
  }
}
