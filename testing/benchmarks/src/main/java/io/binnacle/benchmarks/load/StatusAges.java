package io.binnacle.benchmarks.load;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Calculates the age of ReplicaSets' statuses from watch events: the time from when the nth pod of
/// a ReplicaSet is ready until `readyReplicas` is at least n. Thread-safe.
final class StatusAges {
  /// The name that a Deployment of a [Workload] gives its ReplicaSet.
  private static final String REPLICA_SET = "[a-z]+-\\d+-[a-z0-9]+";

  private static final Pattern REPLICA_SET_NAME =
      Pattern.compile("\"name\":\"(" + REPLICA_SET + ")\"");
  private static final Pattern POD_NAME =
      Pattern.compile("\"name\":\"(" + REPLICA_SET + ")-([a-z0-9]+)\"");
  private static final Pattern READY_REPLICAS = Pattern.compile("\"readyReplicas\":(\\d+)");

  private final Latencies ages = new Latencies();
  private final Map<String, ReplicaSet> replicaSets = new HashMap<>();
  private int countedPods;

  private static final class ReplicaSet {
    final Set<String> readyPods = new HashSet<>();

    /// The measurements of the ready pods that the status does not count yet, oldest first.
    final Queue<Runnable> uncounted = new ArrayDeque<>();

    int readyReplicas;
  }

  synchronized void onPod(String event) {
    Matcher name = POD_NAME.matcher(event);
    if (name.find() && !ReadyConditionScanner.thatAreTrue(event).isEmpty()) {
      ReplicaSet owner = replicaSet(name.group(1));
      if (owner.readyPods.add(name.group(2))) {
        owner.uncounted.add(ages.start());
        // The watch of the ReplicaSets may be ahead.
        endCounted(owner);
      }
    }
  }

  synchronized void onReplicaSet(String event) {
    Matcher name = REPLICA_SET_NAME.matcher(event);
    Matcher ready = READY_REPLICAS.matcher(event);
    if (name.find() && ready.find()) {
      ReplicaSet replicaSet = replicaSet(name.group(1));
      replicaSet.readyReplicas = Integer.parseInt(ready.group(1));
      endCounted(replicaSet);
    }
  }

  private ReplicaSet replicaSet(String name) {
    return replicaSets.computeIfAbsent(name, _ -> new ReplicaSet());
  }

  private void endCounted(ReplicaSet replicaSet) {
    int uncounted = Math.max(0, replicaSet.readyPods.size() - replicaSet.readyReplicas);
    while (replicaSet.uncounted.size() > uncounted) {
      replicaSet.uncounted.remove().run();
      countedPods++;
    }
  }

  /// Returns the number of ready pods that a status counts.
  synchronized int countedPods() {
    return countedPods;
  }

  /// Returns one measurement for each ready pod. It has failed if no status counts the pod.
  Latencies ages() {
    return ages;
  }
}
