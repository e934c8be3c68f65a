package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// Selects the container of a pod that a log, exec or attach request is for.
final class ContainerSelection {
  private ContainerSelection() {}

  /// Returns the name of the container. The request can leave it out when the pod has only one.
  ///
  /// @param name the name in the request; may be empty
  /// @throws io.binnacle.apimachinery.error.ApiException 400 when there is no such container, or a
  ///   required name is missing
  static String select(ObjectValue pod, String name) {
    List<String> main = names(pod, "containers");
    if (name.isEmpty() && main.size() == 1) {
      return main.getFirst();
    }
    List<String> candidates = new ArrayList<>(names(pod, "initContainers"));
    candidates.addAll(main);
    candidates.addAll(names(pod, "ephemeralContainers"));
    if (name.isEmpty()) {
      throw ApiErrors.badRequest(
          "a container name must be specified for pod "
              + Metadata.name(pod)
              + (main.isEmpty() ? "" : ", choose one of: [" + String.join(" ", candidates) + "]"));
    }
    if (!candidates.contains(name)) {
      throw ApiErrors.badRequest(
          "container " + name + " is not valid for pod " + Metadata.name(pod));
    }
    return name;
  }

  private static List<String> names(ObjectValue pod, String field) {
    return pod.objects("spec", field).stream()
        .map(container -> container.text("name").orElse(""))
        .toList();
  }
}
