package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// The affinity and anti-affinity of a pod to other pods.
///
/// @param required the terms of the required affinity
/// @param requiredAnti the terms of the required anti-affinity
/// @param preferred the terms of the preferred affinity
/// @param preferredAnti the terms of the preferred anti-affinity
public record PodAffinity(
    List<AffinityTerm> required,
    List<AffinityTerm> requiredAnti,
    List<AffinityTerm> preferred,
    List<AffinityTerm> preferredAnti) {
  private static final PodAffinity NONE =
      new PodAffinity(List.of(), List.of(), List.of(), List.of());
  private static final String AFFINITY = "podAffinity";
  private static final String ANTI_AFFINITY = "podAntiAffinity";

  static PodAffinity of(ObjectValue pod) {
    return pod.at("spec", "affinity").isEmpty()
        ? NONE
        : new PodAffinity(
            AffinityTerm.required(pod, AFFINITY),
            AffinityTerm.required(pod, ANTI_AFFINITY),
            AffinityTerm.preferred(pod, AFFINITY),
            AffinityTerm.preferred(pod, ANTI_AFFINITY));
  }

  public boolean hasPreferences() {
    return !preferred.isEmpty() || !preferredAnti.isEmpty();
  }
}
