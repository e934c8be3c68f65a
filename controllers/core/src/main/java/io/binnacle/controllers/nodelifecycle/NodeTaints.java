package io.binnacle.controllers.nodelifecycle;

import static io.binnacle.kinds.pod.Taint.NO_EXECUTE;
import static io.binnacle.kinds.pod.Taint.NO_SCHEDULE;

import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.NodeCondition;
import io.binnacle.views.core.v1.Taint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The taints that a node must have by its conditions.
final class NodeTaints {
  private static final String PREFIX = "node.kubernetes.io/";
  private static final String NOT_READY = PREFIX + "not-ready";
  private static final String UNREACHABLE = PREFIX + "unreachable";
  private static final String UNSCHEDULABLE = PREFIX + "unschedulable";
  private static final Set<String> FAILURES = Set.of(NOT_READY, UNREACHABLE);
  private static final Set<String> CONDITIONS =
      Set.of(
          NOT_READY,
          UNREACHABLE,
          UNSCHEDULABLE,
          PREFIX + "memory-pressure",
          PREFIX + "disk-pressure",
          PREFIX + "network-unavailable",
          PREFIX + "pid-pressure");

  /// The statuses of the condition `Ready` that have a meaning. The API accepts any string.
  private static final Set<String> READINESS = Set.of("True", "False", "Unknown");

  private NodeTaints() {}

  /// When a failed node gets its `NoExecute` taint, which evicts its pods.
  enum Eviction {
    /// It gets the taint now.
    ALLOWED,
    /// It gets no taint yet, but one that it has is kept.
    POSTPONED,
    /// It must have none, because all nodes seem to have failed.
    STOPPED
  }

  /// Returns the taints that the node must have; the same as before if nothing changes. Taints that
  /// others have set are kept.
  static List<Taint> of(Node node, Eviction eviction, Instant now) {
    Set<String> noSchedule = noSchedule(node);
    Set<String> noExecute = noExecute(node, eviction);

    List<Taint> taints = new ArrayList<>();
    for (Taint taint : node.spec().taints()) {
      boolean isObsolete =
          switch (taint.effect()) {
            case NO_SCHEDULE ->
                CONDITIONS.contains(taint.key()) && !noSchedule.contains(taint.key());
            case NO_EXECUTE -> FAILURES.contains(taint.key()) && !noExecute.contains(taint.key());
            default -> false;
          };
      if (!isObsolete) {
        taints.add(taint);
      }
    }
    noSchedule.forEach(key -> add(key, NO_SCHEDULE, taints, now));
    noExecute.forEach(key -> add(key, NO_EXECUTE, taints, now));
    return taints;
  }

  private static void add(String key, String effect, List<Taint> taints, Instant now) {
    if (taints.stream()
        .noneMatch(taint -> taint.key().equals(key) && taint.effect().equals(effect))) {
      taints.add(new Taint().withKey(key).withEffect(effect).withTimeAdded(now));
    }
  }

  /// Returns the keys of the `NoSchedule` taints.
  private static Set<String> noSchedule(Node node) {
    Set<String> keys = new TreeSet<>();
    for (NodeCondition condition : node.status().conditions()) {
      String status = condition.status();
      switch (condition.type()) {
        case "Ready" -> {
          if (READINESS.contains(status) && !status.equals("True")) {
            keys.add(failureKey(status));
          }
        }
        case "MemoryPressure" -> addIfTrue(status, "memory-pressure", keys);
        case "DiskPressure" -> addIfTrue(status, "disk-pressure", keys);
        case "NetworkUnavailable" -> addIfTrue(status, "network-unavailable", keys);
        case "PIDPressure" -> addIfTrue(status, "pid-pressure", keys);
        default -> {} // other programs' conditions
      }
    }
    if (node.spec().unschedulable()) {
      keys.add(UNSCHEDULABLE);
    }
    return keys;
  }

  private static void addIfTrue(String status, String name, Set<String> keys) {
    if (status.equals("True")) {
      keys.add(PREFIX + name);
    }
  }

  private static String failureKey(String readiness) {
    return readiness.equals("False") ? NOT_READY : UNREACHABLE;
  }

  /// Returns the key of the `NoExecute` taint, if the node must have one.
  private static Set<String> noExecute(Node node, Eviction eviction) {
    Set<String> present = failureTaints(node);
    Optional<String> readiness = Nodes.readiness(node).filter(READINESS::contains);
    if (readiness.isEmpty()) {
      return present; // Nothing is known of the node yet.
    }
    // A node that has one of the taints gets the other immediately, since its pods are being
    // evicted anyway.
    boolean mustHave =
        !readiness.get().equals("True")
            && (eviction == Eviction.ALLOWED
                || (eviction == Eviction.POSTPONED && !present.isEmpty()));
    return mustHave ? Set.of(failureKey(readiness.get())) : Set.of();
  }

  /// Returns the keys of the taints by which the pods of a failed node are being evicted.
  static Set<String> failureTaints(Node node) {
    return node.spec().taints().stream()
        .filter(taint -> taint.effect().equals(NO_EXECUTE))
        .map(Taint::key)
        .filter(FAILURES::contains)
        .collect(Collectors.toSet());
  }
}
