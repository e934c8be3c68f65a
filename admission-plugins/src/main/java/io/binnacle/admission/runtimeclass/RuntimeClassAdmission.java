package io.binnacle.admission.runtimeclass;

import static io.binnacle.admission.AdmissionRequests.changedIfDifferent;
import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.client.TypedReader;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.node.v1.Overhead;
import io.binnacle.views.node.v1.RuntimeClass;
import io.binnacle.views.node.v1.Scheduling;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The admission plugin RuntimeClass: sets overhead, node selector and tolerations of new pods from
/// their runtime class, and denies pods that conflict with it. Thread-safe.
public final class RuntimeClassAdmission implements MutatingAdmission, ValidatingAdmission {
  private static final String MISMATCH =
      "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";

  private final TypedReader objects;
  private final KubernetesFeatures features;

  public RuntimeClassAdmission(TypedReader objects, KubernetesFeatures features) {
    this.features = features;
    this.objects = objects;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.CREATE
        && subresource.isEmpty()
        && resource.equals(Pod.TYPE.resource());
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    Pod pod = object(request, Pod.TYPE);
    PodSpec spec = pod.spec();
    Optional<String> name = spec.runtimeClassName().filter(text -> counts(text.isEmpty()));
    if (name.isEmpty()) {
      return new Mutation.Unchanged();
    }
    Optional<RuntimeClass> found = objects.get(RuntimeClass.TYPE, "", name.get());
    if (found.isEmpty()) {
      return AdmissionErrors.denyMutation(request, notFound(name.get()));
    }
    Overhead overhead = found.get().overhead();
    if (isSet(overhead)) {
      if (!spec.overhead().isEmpty() && !hasOverhead(spec, overhead)) {
        return AdmissionErrors.denyMutation(request, MISMATCH);
      }
      spec = spec.withOverhead(ResourceList.of(overhead.podFixed()).byName());
    }
    Scheduling scheduling = found.get().scheduling();
    if (!scheduling.isPresent()) {
      return changedIfDifferent(pod, pod.withSpec(spec));
    }
    Map<String, String> selector = new LinkedHashMap<>(spec.nodeSelector());
    for (Map.Entry<String, String> label : scheduling.nodeSelector().entrySet()) {
      String own = selector.put(label.getKey(), label.getValue());
      if (own != null && !own.equals(label.getValue())) {
        return AdmissionErrors.denyMutation(
            request,
            "conflict: runtimeClass.scheduling.nodeSelector[%1$s] = %2$s; pod.spec.nodeSelector[%1$s] = %3$s"
                .formatted(label.getKey(), label.getValue(), own));
      }
    }
    return changedIfDifferent(
        pod, withTolerations(pod.withSpec(spec.withNodeSelector(selector)), scheduling));
  }

  private static Pod withTolerations(Pod pod, Scheduling scheduling) {
    List<Toleration> added =
        scheduling.tolerations().stream().map(each -> Toleration.parse(each.json())).toList();
    List<Toleration> merged = Toleration.merge(Toleration.of(pod.json()), added);
    return merged.isEmpty() ? pod : Pod.of(Toleration.replaceAll(pod.json(), merged));
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    PodSpec spec = object(request, Pod.TYPE).spec();
    Optional<String> name = spec.runtimeClassName().filter(text -> counts(text.isEmpty()));
    if (name.isPresent()) {
      Optional<RuntimeClass> found = objects.get(RuntimeClass.TYPE, "", name.get());
      if (found.isEmpty()) {
        return AdmissionErrors.deny(request, notFound(name.get()));
      }
      if (isSet(found.get().overhead())) {
        return hasOverhead(spec, found.get().overhead())
            ? Verdict.allowed()
            : AdmissionErrors.deny(request, MISMATCH);
      }
    }
    // Unlike the view's empty map, `overhead: {}` counts as set.
    return spec.json().object("overhead").filter(amounts -> counts(amounts.isEmpty())).isEmpty()
        ? Verdict.allowed()
        : AdmissionErrors.deny(
            request,
            "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead");
  }

  private static String notFound(String name) {
    return "pod rejected: RuntimeClass \"" + name + "\" not found";
  }

  private boolean isSet(Overhead overhead) {
    return overhead.isPresent() && counts(overhead.podFixed().isEmpty());
  }

  /// Whether a field that is present counts as set.
  private boolean counts(boolean isEmpty) {
    return !isEmpty || !VersionChange.EMPTY_OVERHEAD_IS_ABSENT.isIn(features);
  }

  private static boolean hasOverhead(PodSpec spec, Overhead overhead) {
    return ResourceList.of(spec.overhead())
        .hasEqualQuantities(ResourceList.of(overhead.podFixed()));
  }
}
