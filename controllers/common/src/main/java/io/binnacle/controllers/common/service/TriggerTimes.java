package io.binnacle.controllers.common.service;

import io.binnacle.controllers.common.Timestamps;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ApiObject;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Records when pods became ready or unready, to find the time since which the endpoints of a
/// Service have been out of date. kube-proxy computes from this time how long it took to apply a
/// change. Thread-safe; one thread at a time for each Service.
public final class TriggerTimes {
  /// The annotation of the endpoints that has this time.
  public static final String ANNOTATION = "endpoints.kubernetes.io/last-change-trigger-time";

  private final Map<ObjectKey, Map<String, Instant>> readinessByService = new ConcurrentHashMap<>();

  /// Returns when the first change happened that is new since the last call for this Service.
  ///
  /// @param pods the pods that the Service selects
  /// @return empty if nothing has changed
  public Optional<Instant> next(Service service, List<Pod> pods) {
    Map<String, Instant> current = new HashMap<>();
    for (Pod pod : pods) {
      Conditions.find(pod, "Ready")
          .flatMap(Condition::lastTransitionTime)
          .ifPresent(time -> current.put(pod.name(), time));
    }
    Map<String, Instant> before = readinessByService.put(service.key(), current);
    if (before == null) {
      return service.metadata().creationTimestamp();
    }
    return current.entrySet().stream()
        .filter(pod -> pod.getValue().isAfter(before.getOrDefault(pod.getKey(), Instant.EPOCH)))
        .map(Map.Entry::getValue)
        .min(Instant::compareTo);
  }

  public void forget(ObjectKey service) {
    readinessByService.remove(service);
  }

  /// Returns endpoints with the annotation, or without it if there is no new time.
  public static <T extends ApiObject<T>> T annotate(T endpoints, Optional<Instant> time) {
    return time.map(instant -> endpoints.withAnnotation(ANNOTATION, Timestamps.seconds(instant)))
        .orElseGet(() -> endpoints.withoutAnnotation(ANNOTATION));
  }
}
