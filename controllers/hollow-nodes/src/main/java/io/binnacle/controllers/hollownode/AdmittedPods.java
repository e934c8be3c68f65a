package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.common.pod.HostPort;
import io.binnacle.controllers.common.pod.Resources;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.HashMap;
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

  /// Both versions in an update have the same requests as a rule, and so have the pods of one
  /// template, which arrive together at startup.
  private volatile Requests latest = new Requests(ObjectValue.empty(), Resources.NONE);

  /// @param fields the [PodResources#relevantFields] from which `amounts` was computed
  private record Requests(ObjectValue fields, Resources amounts) {}

  /// What the pods of a node use that it has admitted and that have not ended.
  record Usage(int pods, Resources requests, List<HostPort> ports) {
    private static final Usage NONE = new Usage(0, Resources.NONE, List.of());

    static Usage of(List<Pod> pods) {
      Usage usage = NONE;
      for (Pod pod : pods) {
        usage = usage.plus(pod, Resources.requestedBy(AllocatedResources.granted(pod).json()));
      }
      return usage;
    }

    private Usage plus(Pod pod, Resources granted) {
      return new Usage(
          pods + 1,
          requests.plus(granted),
          Stream.concat(ports.stream(), HostPort.of(pod).stream()).toList());
    }

    private Usage minus(Pod pod, Resources granted) {
      Map<HostPort, Integer> released = new HashMap<>();
      HostPort.of(pod).forEach(port -> released.merge(port, 1, Integer::sum));
      List<HostPort> others = new ArrayList<>();
      for (HostPort port : ports) {
        if (released.merge(port, -1, Integer::sum) < 0) {
          others.add(port);
        }
      }
      return new Usage(pods - 1, requests.minus(granted), List.copyOf(others));
    }
  }

  /// Must be called for each change of a pod.
  void update(Optional<Pod> before, Optional<Pod> after) {
    Optional<Pod> removed = before.filter(AdmittedPods::isAdmitted);
    Optional<Pod> added = after.filter(AdmittedPods::isAdmitted);
    if (removed.map(it -> it.spec().nodeName()).equals(added.map(it -> it.spec().nodeName()))) {
      added.ifPresent(pod -> change(pod, usage -> plus(minus(usage, removed.orElseThrow()), pod)));
    } else {
      removed.ifPresent(pod -> change(pod, usage -> minus(usage, pod)));
      added.ifPresent(pod -> change(pod, usage -> plus(usage, pod)));
    }
  }

  private Usage plus(Usage usage, Pod pod) {
    return usage.plus(pod, grantedTo(pod));
  }

  private Usage minus(Usage usage, Pod pod) {
    return usage.minus(pod, grantedTo(pod));
  }

  private Resources grantedTo(Pod pod) {
    ObjectValue fields = PodResources.relevantFields(AllocatedResources.granted(pod).json());
    Requests requests = latest;
    if (!requests.fields().equals(fields)) {
      requests = new Requests(fields, Resources.requestedBy(fields));
      latest = requests;
    }
    return requests.amounts();
  }

  static boolean isAdmitted(Pod pod) {
    return !PodAdmission.isNew(pod) && !Pods.hasEnded(pod);
  }

  private void change(Pod pod, UnaryOperator<Usage> change) {
    byNode.compute(
        pod.spec().nodeName(),
        (_, usage) -> {
          Usage changed = change.apply(usage == null ? Usage.NONE : usage);
          return changed.pods() == 0 ? null : changed;
        });
  }

  Usage on(String node) {
    return byNode.getOrDefault(node, Usage.NONE);
  }
}
