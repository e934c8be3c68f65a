package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.pod.HostPort;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.pod.Resources;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Sums up what the admitted pods of each node use, so that admitting a pod reads no other pod.
/// Thread-safe.
final class AdmittedPods {
  private final Map<String, Usage> byNode = new ConcurrentHashMap<>();

  /// What the pods of a node use that it has admitted and that have not ended.
  record Usage(int pods, Resources requests, List<HostPort> ports) {
    private static final Usage NONE = new Usage(0, Resources.NONE, List.of());

    static Usage of(List<ObjectValue> pods) {
      Usage usage = NONE;
      for (ObjectValue pod : pods) {
        usage = usage.plus(pod);
      }
      return usage;
    }

    private static Resources grantedTo(ObjectValue pod) {
      return Resources.requestedBy(AllocatedResources.granted(pod));
    }

    private Usage plus(ObjectValue pod) {
      return new Usage(
          pods + 1,
          requests.plus(grantedTo(pod)),
          Stream.concat(ports.stream(), HostPort.of(pod).stream()).toList());
    }

    private Usage minus(ObjectValue pod) {
      List<HostPort> others = new ArrayList<>(ports);
      HostPort.of(pod).forEach(others::remove);
      return new Usage(pods - 1, requests.minus(grantedTo(pod)), List.copyOf(others));
    }
  }

  /// Must be called for each change of a pod.
  void update(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    Optional<ObjectValue> removed = before.filter(AdmittedPods::isAdmitted);
    Optional<ObjectValue> added = after.filter(AdmittedPods::isAdmitted);
    if (removed.map(Pods::node).equals(added.map(Pods::node))) {
      added.ifPresent(pod -> change(pod, usage -> usage.minus(removed.orElseThrow()).plus(pod)));
    } else {
      removed.ifPresent(pod -> change(pod, usage -> usage.minus(pod)));
      added.ifPresent(pod -> change(pod, usage -> usage.plus(pod)));
    }
  }

  static boolean isAdmitted(ObjectValue pod) {
    return !PodAdmission.isNew(pod) && !Pods.hasEnded(pod);
  }

  private void change(ObjectValue pod, UnaryOperator<Usage> change) {
    byNode.compute(
        Pods.node(pod),
        (_, usage) -> {
          Usage changed = change.apply(usage == null ? Usage.NONE : usage);
          return changed.pods() == 0 ? null : changed;
        });
  }

  Usage on(String node) {
    return byNode.getOrDefault(node, Usage.NONE);
  }
}
