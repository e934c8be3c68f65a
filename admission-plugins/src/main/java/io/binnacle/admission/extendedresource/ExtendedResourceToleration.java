package io.binnacle.admission.extendedresource;

import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/// The admission plugin ExtendedResourceToleration: a pod that requests `example.com/gpu` tolerates
/// the taint of that name, so that nodes with such devices can be kept for pods that need them.
/// Thread-safe.
public final class ExtendedResourceToleration implements MutatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final String QUOTA_PREFIX = "requests.";

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return (operation == Operation.CREATE || operation == Operation.UPDATE)
        && resource.equals(PODS)
        && subresource.isEmpty();
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    List<Toleration> declared = Toleration.of(pod);
    List<Toleration> added = new ArrayList<>();
    for (String resource : extendedResources(pod)) {
      Toleration toleration =
          new Toleration(resource, "Exists", "", Taint.NO_SCHEDULE, Optional.empty());
      if (!declared.contains(toleration)) {
        added.add(toleration);
      }
    }
    return added.isEmpty()
        ? new Mutation.Unchanged()
        : new Mutation.Changed(Toleration.addAll(pod, added), List.of());
  }

  private static NavigableSet<String> extendedResources(ObjectValue pod) {
    NavigableSet<String> names = new TreeSet<>();
    for (String list : List.of("containers", "initContainers")) {
      for (ObjectValue container : pod.objects("spec", list)) {
        container.object("resources", "requests").orElse(ObjectValue.empty()).names().stream()
            .filter(ExtendedResourceToleration::isExtended)
            .forEach(names::add);
      }
    }
    return names;
  }

  /// Whether a resource is not one of Kubernetes' own. That its name is valid is checked after
  /// admission.
  private static boolean isExtended(String name) {
    return name.contains("/") && !name.contains("kubernetes.io/") && !name.startsWith(QUOTA_PREFIX);
  }
}
