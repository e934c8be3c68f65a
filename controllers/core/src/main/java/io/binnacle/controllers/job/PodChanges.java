package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.meta.ConcurrentCalls.Outcome;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/// The pods that a reconciliation of a Job has created and deleted.
///
/// @param kept the active pods that it has not deleted
/// @param created how many it has created
/// @param deleted how many active pods it has deleted
record PodChanges(
    List<ObjectValue> kept, int created, int deleted, Optional<SpiException> failure) {

  static PodChanges none(List<ObjectValue> active) {
    return new PodChanges(active, 0, 0, Optional.empty());
  }

  static PodChanges delete(
      List<ObjectValue> active, List<ObjectValue> surplus, ConcurrentCalls.Call<ObjectValue> call)
      throws InterruptedException {
    Set<ObjectValue> deleted = ConcurrentHashMap.newKeySet();
    Outcome outcome =
        ConcurrentCalls.forEach(
            surplus,
            pod -> {
              call.run(pod);
              deleted.add(pod);
            });
    List<ObjectValue> kept = active.stream().filter(pod -> !deleted.contains(pod)).toList();
    return new PodChanges(kept, 0, deleted.size(), outcome.failure());
  }

  static PodChanges create(
      List<ObjectValue> active, List<ObjectValue> missing, ConcurrentCalls.Call<ObjectValue> call)
      throws InterruptedException {
    Queue<ObjectValue> queue = new ConcurrentLinkedQueue<>(missing);
    Outcome outcome = ConcurrentCalls.slowStart(missing.size(), _ -> call.run(queue.remove()));
    return new PodChanges(active, outcome.succeeded(), 0, outcome.failure());
  }

  int active() {
    return kept.size() + created;
  }

  int ready() {
    return (int) kept.stream().filter(Pods::isReady).count();
  }
}
