package io.binnacle.admission.podsecurity;

import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.EphemeralContainer;
import io.binnacle.views.core.v1.PodSpec;
import java.util.List;

/// Finds out whether the update of a pod can violate a policy that the pod did not violate before.
/// Of what the controls look at, updates can only add containers; upstream also checks a pod again
/// when an image changes.
final class PodUpdate {
  private PodUpdate() {}

  static boolean isSignificant(PodSpec spec, PodSpec old) {
    return !images(spec.containers()).equals(images(old.containers()))
        || !images(spec.initContainers()).equals(images(old.initContainers()))
        || spec.ephemeralContainers().anyMatch(container -> !isIn(old, container));
  }

  private static List<String> images(List<Container> containers) {
    return containers.stream().map(Container::image).toList();
  }

  private static boolean isIn(PodSpec spec, EphemeralContainer container) {
    return spec.ephemeralContainers()
        .anyMatch(
            other ->
                other.name().equals(container.name()) && other.image().equals(container.image()));
  }
}
