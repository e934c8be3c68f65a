package io.binnacle.admission.podsecurity;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.PodSpec;
import java.util.List;
import java.util.Set;

/// Finds out whether the update of a pod can violate a policy that the pod did not violate before.
/// Of what the controls look at, updates can only add containers; upstream also checks a pod again
/// when an image changes.
final class PodUpdate {
  private PodUpdate() {}

  static boolean isSignificant(PodSpec spec, PodSpec old) {
    return !images(spec.containers()).equals(images(old.containers()))
        || !images(spec.initContainers()).equals(images(old.initContainers()))
        || !ephemeralImages(old).containsAll(ephemeralImages(spec));
  }

  private static List<String> images(List<Container> containers) {
    return containers.stream().map(Container::image).toList();
  }

  private static Set<ObjectValue> ephemeralImages(PodSpec spec) {
    return spec.ephemeralContainers().stream()
        .map(container -> ObjectValue.of(container.name(), Value.of(container.image())))
        .collect(HashTables.toSet());
  }
}
