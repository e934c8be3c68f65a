package io.binnacle.controllers.daemonset;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The `status` of a DaemonSet.
record DaemonSetStatus(DaemonState state) {

  /// Returns the DaemonSet with its new status.
  ///
  /// @param collisions how often the name of a revision was in use
  ObjectValue update(long collisions) {
    List<ObjectValue> placed = placedPods();
    int desired = state.desired();
    long available = placed.stream().filter(state::isAvailable).count();
    ObjectValue before = state.daemonSet().object("status").orElse(ObjectValue.empty());
    ObjectValue.Builder status =
        ObjectValue.builder()
            .put("currentNumberScheduled", placed.size())
            .put("numberMisscheduled", misplaced())
            .put("desiredNumberScheduled", desired)
            .put("numberReady", placed.stream().filter(Pods::isReady).count());
    FieldValues.putUnlessZero(
        status, "observedGeneration", ObjectMeta.generation(state.daemonSet()));
    FieldValues.putUnlessZero(
        status, "updatedNumberScheduled", placed.stream().filter(state::isUpdated).count());
    FieldValues.putUnlessZero(status, "numberAvailable", available);
    FieldValues.putUnlessZero(status, "numberUnavailable", desired - available);
    if (collisions > 0 || before.has("collisionCount")) {
      status.put("collisionCount", collisions);
    }
    before.get("conditions").ifPresent(conditions -> status.put("conditions", conditions));
    return state.daemonSet().with("status", status.build());
  }

  /// Returns the oldest pod of each node that must have one.
  private List<ObjectValue> placedPods() {
    List<ObjectValue> pods = new ArrayList<>();
    for (Map.Entry<String, Placement> entry : state.placements().entrySet()) {
      if (entry.getValue() == Placement.MUST_RUN) {
        state.podsOn(entry.getKey()).stream().findFirst().ifPresent(pods::add);
      }
    }
    return pods;
  }

  private long misplaced() {
    return state.placements().entrySet().stream()
        .filter(entry -> entry.getValue() != Placement.MUST_RUN)
        .filter(entry -> !state.podsOn(entry.getKey()).isEmpty())
        .count();
  }

  /// Returns the time until the next ready pod becomes available; empty if all are available.
  Optional<Duration> nextAvailability() {
    return state.podsByNode().values().stream()
        .flatMap(List::stream)
        .filter(pod -> !state.isAvailable(pod))
        .flatMap(pod -> Pods.readySince(pod).stream())
        .map(since -> Duration.between(state.now(), since.plusSeconds(state.minReadySeconds())))
        .min(Duration::compareTo);
  }
}
