package io.binnacle.admission.podsecurity;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Finds out whether the update of a pod can violate a policy that the pod did not violate before.
/// Of what the controls look at, updates can only add containers; upstream also checks a pod again
/// when an image changes.
final class PodUpdate {
  private PodUpdate() {}

  static boolean isSignificant(ObjectValue pod, ObjectValue old) {
    return !images(pod, "containers").equals(images(old, "containers"))
        || !images(pod, "initContainers").equals(images(old, "initContainers"))
        || changesEphemeralContainers(pod, old);
  }

  private static List<Optional<String>> images(ObjectValue pod, String field) {
    return containers(pod, field).stream().map(container -> container.text("image")).toList();
  }

  private static boolean changesEphemeralContainers(ObjectValue pod, ObjectValue old) {
    List<ObjectValue> before = containers(old, "ephemeralContainers");
    return containers(pod, "ephemeralContainers").stream()
        .anyMatch(
            container -> before.stream().noneMatch(other -> hasSameNameAndImage(container, other)));
  }

  private static boolean hasSameNameAndImage(ObjectValue container, ObjectValue other) {
    return container.text("name").equals(other.text("name"))
        && container.text("image").equals(other.text("image"));
  }

  private static List<ObjectValue> containers(ObjectValue pod, String field) {
    return pod.objects("spec", field);
  }
}
