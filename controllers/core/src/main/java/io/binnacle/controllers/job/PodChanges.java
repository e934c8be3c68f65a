package io.binnacle.controllers.job;

import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.common.ConcurrentCalls.Outcome;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The pods that a reconciliation of a Job has created and deleted.
///
/// @param kept the active pods that it has not deleted
/// @param created how many it has created
/// @param deleted how many active pods it has deleted
record PodChanges(List<Pod> kept, int created, int deleted, Optional<SpiException> failure) {

  static PodChanges none(List<Pod> active) {
    return new PodChanges(active, 0, 0, Optional.empty());
  }

  static PodChanges delete(List<Pod> active, List<Pod> surplus, ConcurrentCalls.Call<Pod> call)
      throws InterruptedException {
    Set<Pod> deleted = ConcurrentHashMap.newKeySet();
    Outcome outcome =
        ConcurrentCalls.forEach(
            surplus,
            pod -> {
              call.run(pod);
              deleted.add(pod);
            });
    List<Pod> kept = active.stream().filter(pod -> !deleted.contains(pod)).toList();
    return new PodChanges(kept, 0, deleted.size(), outcome.failure());
  }

  static PodChanges create(List<Pod> active, List<Pod> missing, ConcurrentCalls.Call<Pod> call)
      throws InterruptedException {
    Outcome outcome = ConcurrentCalls.slowStart(missing, call);
    return new PodChanges(active, outcome.succeeded(), 0, outcome.failure());
  }

  int active() {
    return kept.size() + created;
  }

  int ready() {
    return (int) kept.stream().filter(Pods::isReady).count();
  }
}
