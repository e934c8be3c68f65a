package io.binnacle.admission;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.List;
import java.util.Optional;

/// The features of a control plane with Workloads and PodGroups.
public final class WorkloadFeatures {
  private WorkloadFeatures() {}

  public static KubernetesFeatures served() {
    try {
      return KubernetesSelection.of(
              Optional.empty(),
              List.of("GenericWorkload=true"),
              List.of("scheduling.k8s.io/v1beta1=true"))
          .resolve(KubernetesRelease.of("1.37"), _ -> {});
    } catch (SpiException e) {
      throw new AssertionError(e);
    }
  }
}
