package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A resource whose objects are pods, or have a template for pods.
///
/// @param modes the modes that apply to its objects
/// @param templatePath where its objects have the template; empty for pods
record PodSource(List<Mode> modes, List<String> templatePath) {
  static final PodSource POD = new PodSource(List.of(Mode.values()), List.of());
  static final PodSource WORKLOAD = templateAt("spec", "template");

  private static final Map<String, PodSource> BY_RESOURCE =
      Map.of(
          "pods", POD,
          "podtemplates", templateAt("template"),
          "replicationcontrollers", WORKLOAD,
          "replicasets.apps", WORKLOAD,
          "deployments.apps", WORKLOAD,
          "statefulsets.apps", WORKLOAD,
          "daemonsets.apps", WORKLOAD,
          "jobs.batch", WORKLOAD,
          "cronjobs.batch", templateAt("spec", "jobTemplate", "spec", "template"));

  /// The subresources of pods that do not change what runs in them.
  private static final Set<String> IGNORED_SUBRESOURCES =
      Set.of("exec", "attach", "binding", "eviction", "log", "portforward", "proxy", "status");

  /// A template is never rejected: only the pods that are created from it are.
  private static PodSource templateAt(String... path) {
    return new PodSource(List.of(Mode.AUDIT, Mode.WARN), List.of(path));
  }

  static Optional<PodSource> of(GroupVersionResource resource) {
    return Optional.ofNullable(BY_RESOURCE.get(resource.qualifiedResource()));
  }

  boolean isEnforced() {
    return modes.contains(Mode.ENFORCE);
  }

  /// Whether a write to a subresource, or to the object if it is empty, can change what runs.
  boolean isChangedThrough(String subresource) {
    return isPod() ? !IGNORED_SUBRESOURCES.contains(subresource) : subresource.isEmpty();
  }

  /// Returns the pod or template of a request; empty if it cannot add a violation.
  Optional<Pod> podToCheck(AdmissionRequest request) {
    if (!isPod()) {
      return request
          .object()
          .flatMap(workload -> workload.object(templatePath.toArray(String[]::new)))
          .map(Pod::of);
    }
    Pod pod = object(request, Pod.TYPE);
    boolean isSignificant =
        request.operation() != Operation.UPDATE
            || PodUpdate.isSignificant(pod.spec(), oldObject(request, Pod.TYPE).spec());
    return isSignificant ? Optional.of(pod) : Optional.empty();
  }

  private boolean isPod() {
    return templatePath.isEmpty();
  }
}
