package io.binnacle.admission.extendedresource;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/// The admission plugin ExtendedResourceToleration: a pod that requests `example.com/gpu` tolerates
/// the taint of that name, so that nodes with such devices can be kept for pods that need them.
/// Thread-safe.
final class ExtendedResourceToleration implements MutatingAdmission {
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
    List<Value> declared = pod.items("spec", "tolerations");
    List<Value> tolerations = new ArrayList<>(declared);
    for (String resource : extendedResources(pod)) {
      ObjectValue toleration =
          ObjectValue.builder()
              .put("key", resource)
              .put("operator", "Exists")
              .put("effect", "NoSchedule")
              .build();
      if (!declared.contains(toleration)) {
        tolerations.add(toleration);
      }
    }
    return tolerations.size() == declared.size()
        ? new Mutation.Unchanged()
        : new Mutation.Changed(
            pod.withAt(new ListValue(tolerations), "spec", "tolerations"), List.of());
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
