package io.binnacle.admission.extendedresource;

import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;
import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The admission plugin ExtendedResourceToleration: a pod that requests `example.com/gpu` tolerates
/// the taint of that name, so that nodes with such devices can be kept for pods that need them.
/// Thread-safe.
public final class ExtendedResourceToleration implements MutatingAdmission {
  private static final String QUOTA_PREFIX = "requests.";

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isCreateOrUpdate(operation)
        && resource.equals(Pod.TYPE.resource())
        && subresource.isEmpty();
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    Pod pod = object(request, Pod.TYPE);
    Set<Toleration> declared = HashTables.setOf(Toleration.of(pod.json()));
    List<Toleration> added = new ArrayList<>();
    for (String resource : extendedResources(pod.spec())) {
      Toleration toleration =
          new Toleration(resource, "Exists", "", Taint.NO_SCHEDULE, Optional.empty());
      if (!declared.contains(toleration)) {
        added.add(toleration);
      }
    }
    return added.isEmpty()
        ? new Mutation.Unchanged()
        : new Mutation.Changed(Toleration.addAll(pod.json(), added), List.of());
  }

  private static List<String> extendedResources(PodSpec spec) {
    return Stream.concat(spec.containers().stream(), spec.initContainers().stream())
        .flatMap(container -> container.resources().requests().keySet().stream())
        .filter(ExtendedResourceToleration::isExtended)
        .distinct()
        .sorted()
        .toList();
  }

  /// Whether a resource is not one of Kubernetes' own. That its name is valid is checked after
  /// admission.
  private static boolean isExtended(String name) {
    return name.contains("/") && !name.contains("kubernetes.io/") && !name.startsWith(QUOTA_PREFIX);
  }
}
