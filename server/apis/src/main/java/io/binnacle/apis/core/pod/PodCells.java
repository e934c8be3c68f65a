package io.binnacle.apis.core.pod;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Prints the table cells of a pod and derives the status that `kubectl get pods` shows. Confined
/// to one call.
final class PodCells {
  private final PrintedObject pod;
  private final KubernetesVersion version;
  private final List<ObjectValue> initContainers;

  /// The column STATUS, such as `Running` or `CrashLoopBackOff`.
  private String reason;

  private long restarts;
  private long ready;
  private String lastRestart = "";
  private long sidecarRestarts;
  private String lastSidecarRestart = "";

  private PodCells(PrintedObject pod, KubernetesVersion version) {
    this.version = version;
    this.pod = pod;
    this.initContainers = pod.children("spec", "initContainers");
    this.reason = pod.textOr(pod.text("status", "phase"), "status", "reason");
  }

  static List<Value> cells(PrintedObject pod, KubernetesVersion version) {
    return new PodCells(pod, version).cells();
  }

  private List<Value> cells() {
    if (pod.children("status", "conditions").stream()
        .anyMatch(
            condition ->
                text(condition, "type").equals("PodScheduled")
                    && text(condition, "reason").equals("SchedulingGated"))) {
      reason = "SchedulingGated";
    }
    boolean initializing = readInitContainerStatuses();
    if (!initializing || pod.condition("Initialized").filter("True"::equals).isPresent()) {
      restarts = sidecarRestarts;
      lastRestart = lastSidecarRestart;
      readContainerStatuses();
    }
    if (pod.isBeingDeleted()) {
      String phase = pod.text("status", "phase");
      if (pod.text("status", "reason").equals("NodeLost")) {
        reason = "Unknown";
      } else if (!phase.equals("Failed") && !phase.equals("Succeeded")) {
        reason = "Terminating";
      }
    }
    long sidecars = initContainers.stream().filter(PodCells::isSidecar).count();
    return PrintedObject.row(
        pod.name(),
        ready + "/" + (pod.count("spec", "containers") + sidecars),
        reason,
        restarts != 0 && !lastRestart.isEmpty()
            ? restarts + " (" + pod.ageOf(lastRestart) + " ago)"
            : Long.toString(restarts),
        pod.age(),
        pod.children("status", "podIPs").stream()
            .findFirst()
            .map(ip -> text(ip, "ip"))
            .filter(ip -> !ip.isEmpty())
            .orElse(NONE),
        pod.textOr(NONE, "spec", "nodeName"),
        pod.textOr(NONE, "status", "nominatedNodeName"),
        readinessGates());
  }

  /// Reads the statuses of the init containers; returns whether one has not finished.
  private boolean readInitContainerStatuses() {
    List<ObjectValue> statuses = pod.children("status", "initContainerStatuses");
    Set<String> sidecars =
        initContainers.stream()
            .filter(PodCells::isSidecar)
            .map(container -> text(container, "name"))
            .collect(HashTables.toSet());
    for (int i = 0; i < statuses.size(); i++) {
      ObjectValue status = statuses.get(i);
      boolean sidecar = sidecars.contains(text(status, "name"));
      long count = status.integer("restartCount").orElse(0L);
      String finished = text(status, "lastState", "terminated", "finishedAt");
      restarts += count;
      lastRestart = later(lastRestart, finished);
      if (sidecar) {
        sidecarRestarts += count;
        lastSidecarRestart = later(lastSidecarRestart, finished);
      }
      Optional<ObjectValue> terminated = status.object("state", "terminated");
      if (terminated.isPresent() && exitCode(terminated.get()) == 0) {
        continue;
      }
      if (sidecar && status.flag("started")) {
        ready += status.flag("ready") ? 1 : 0;
        continue;
      }
      String waiting = text(status, "state", "waiting", "reason");
      if (terminated.isPresent()) {
        reason = "Init:" + terminationReason(terminated.get());
      } else if (!waiting.isEmpty() && !waiting.equals("PodInitializing")) {
        reason = "Init:" + waiting;
      } else {
        reason = "Init:" + i + "/" + initContainers.size();
      }
      return true;
    }
    return false;
  }

  private void readContainerStatuses() {
    boolean running = false;
    String error = "";
    for (ObjectValue status : pod.children("status", "containerStatuses").reversed()) {
      restarts += status.integer("restartCount").orElse(0L);
      lastRestart = later(lastRestart, text(status, "lastState", "terminated", "finishedAt"));
      String waiting = text(status, "state", "waiting", "reason");
      Optional<ObjectValue> terminated = status.object("state", "terminated");
      if (!waiting.isEmpty()) {
        reason = waiting;
      } else if (terminated.isPresent()) {
        reason = terminationReason(terminated.get());
        if (exitCode(terminated.get()) != 0) {
          error = reason;
        }
      } else if (status.flag("ready") && status.at("state", "running").isPresent()) {
        running = true;
        ready++;
      }
    }
    // A running container takes precedence over completed ones.
    if (reason.equals("Completed")) {
      if (running && pod.condition("Ready").filter("True"::equals).isPresent()) {
        reason = "Running";
      } else if (!error.isEmpty() && VersionChange.POD_COLUMN_SHOWS_ERROR.isIn(version)) {
        reason = error;
      } else if (running) {
        reason = "NotReady";
      }
    }
  }

  private String readinessGates() {
    List<ObjectValue> gates = pod.children("spec", "readinessGates");
    Map<String, ObjectValue> conditions =
        HashTables.firstBy(pod.children("status", "conditions"), each -> text(each, "type"));
    long passed =
        gates.stream()
            .map(gate -> conditions.getOrDefault(text(gate, "conditionType"), ObjectValue.empty()))
            .filter(condition -> condition.hasTextAt("True", "status"))
            .count();
    return gates.isEmpty() ? NONE : passed + "/" + gates.size();
  }

  private static String terminationReason(ObjectValue terminated) {
    String reason = text(terminated, "reason");
    long signal = terminated.integer("signal").orElse(0L);
    if (!reason.isEmpty()) {
      return reason;
    }
    return signal != 0 ? "Signal:" + signal : "ExitCode:" + exitCode(terminated);
  }

  private static long exitCode(ObjectValue terminated) {
    return terminated.integer("exitCode").orElse(0L);
  }

  /// Returns the later of two UTC timestamps, which sort as text; an empty one is the earliest.
  private static String later(String first, String second) {
    return first.compareTo(second) < 0 ? second : first;
  }

  private static boolean isSidecar(ObjectValue container) {
    return text(container, "restartPolicy").equals("Always");
  }

  private static String text(ObjectValue object, String... path) {
    return object.text(path).orElse("");
  }
}
