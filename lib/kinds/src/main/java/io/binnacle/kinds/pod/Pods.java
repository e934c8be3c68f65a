package io.binnacle.kinds.pod;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the state of pods, with upstream's definitions.
public final class Pods {
  private Pods() {}

  /// Whether all containers have ended for good.
  public static boolean hasEnded(Pod pod) {
    String phase = pod.status().phase();
    return phase.equals("Succeeded") || phase.equals("Failed");
  }

  /// Whether the pod runs or will run: it has not ended and is not being deleted.
  public static boolean isActive(Pod pod) {
    return !hasEnded(pod) && !pod.isBeingDeleted();
  }

  /// Whether an init container keeps running.
  public static boolean isSidecar(Container initContainer) {
    return initContainer.restartPolicy().orElse("").equals("Always");
  }

  /// Returns the containers that run as long as the pod: also the sidecars among its init
  /// containers.
  public static List<Container> containersAndSidecars(Pod pod) {
    List<Container> containers = new ArrayList<>(pod.spec().containers());
    containers.addAll(pod.spec().initContainers().filter(Pods::isSidecar));
    return containers;
  }

  public static boolean isReady(Pod pod) {
    return Conditions.isTrue(pod, "Ready");
  }

  /// Returns when the pod became ready; empty if it is not.
  public static Optional<Instant> readySince(Pod pod) {
    return Conditions.find(pod, "Ready")
        .filter(ready -> ready.status().equals(Conditions.TRUE))
        .flatMap(Condition::lastTransitionTime);
  }

  /// Whether the pod has been ready for `minReadySeconds`.
  public static boolean isAvailable(Pod pod, long minReadySeconds, Instant now) {
    return minReadySeconds == 0
        ? isReady(pod)
        : readySince(pod)
            .filter(since -> !since.plusSeconds(minReadySeconds).isAfter(now))
            .isPresent();
  }

  /// Returns the time until the next ready pod becomes available; empty if all are available.
  public static Optional<Duration> untilNextAvailable(
      Stream<Pod> pods, long minReadySeconds, Instant now) {
    return pods.filter(pod -> !isAvailable(pod, minReadySeconds, now))
        .flatMap(pod -> readySince(pod).stream())
        .map(since -> Duration.between(now, since.plusSeconds(minReadySeconds)))
        .min(Duration::compareTo);
  }
}
