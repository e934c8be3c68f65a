package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.views.core.v1.Affinity;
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
  static final PodAffinity NONE = new PodAffinity(List.of(), List.of(), List.of(), List.of());

  static PodAffinity of(Affinity affinity, String namespace) {
    if (!affinity.isPresent()) {
      return NONE;
    }
    var near = affinity.podAffinity();
    var apart = affinity.podAntiAffinity();
    return new PodAffinity(
        AffinityTerm.required(near.requiredDuringSchedulingIgnoredDuringExecution(), namespace),
        AffinityTerm.required(apart.requiredDuringSchedulingIgnoredDuringExecution(), namespace),
        AffinityTerm.preferred(near.preferredDuringSchedulingIgnoredDuringExecution(), namespace),
        AffinityTerm.preferred(apart.preferredDuringSchedulingIgnoredDuringExecution(), namespace));
  }

  public boolean hasPreferences() {
    return !preferred.isEmpty() || !preferredAnti.isEmpty();
  }
}
