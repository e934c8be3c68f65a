package io.binnacle.manifests;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.kinds.simulation.PodOrigin;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerStateTerminated;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Describes what is wrong with exported Pods, as the annotations by which hollow nodes simulate
/// it.
record PodFailures(ExportTime export) {
  private static final String PREFIX = "binnacle.io/";
  private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing");

  /// Returns the annotations under which a Pod keeps its state.
  Map<String, String> annotationsOf(Pod pod) {
    Map<String, String> rules = failuresOf(pod);
    if (export.isStuckSince(pod.metadata().deletionTimestamp())) {
      rules.put(PREFIX + "termination-delay", "never");
    }
    // Otherwise the Pods of Jobs and hooks would finish.
    if (isReal(pod) && !pod.spec().restartPolicy().equals("Always")) {
      for (ContainerStatus status : pod.status().containerStatuses()) {
        if (status.state().running().isPresent()) {
          put(rules, "duration", status, "forever");
        }
      }
    }
    return rules;
  }

  /// Whether a kubelet runs the Pod, and not a hollow node, which has its rules already.
  private static boolean isReal(Pod pod) {
    return !Pods.hasEnded(pod)
        && statuses(pod).noneMatch(status -> status.containerID().startsWith("hollow://"));
  }

  private static Stream<ContainerStatus> statuses(Pod pod) {
    return Stream.concat(
        pod.status().initContainerStatuses().stream(), pod.status().containerStatuses().stream());
  }

  private Map<String, String> failuresOf(Pod pod) {
    Map<String, String> rules = new TreeMap<>();
    if (!isReal(pod) || Pods.isReady(pod)) {
      return rules;
    }
    boolean isLate = export.isStuckSince(pod.status().startTime());
    statuses(pod).forEach(status -> addFailure(rules, pod, status, isLate));
    boolean lacksSandbox =
        pod.status().podIP().isEmpty()
            && statuses(pod).allMatch(status -> status.containerID().isEmpty());
    if (isLate && lacksSandbox) {
      rules.put(PREFIX + "start-delay", "never");
    }
    return rules;
  }

  /// @param isLate whether the Pod has had enough time to start
  private static void addFailure(
      Map<String, String> rules, Pod pod, ContainerStatus status, boolean isLate) {
    String reason = status.state().waiting().reason();
    if (status.state().running().isPresent()) {
      if (!status.ready() && (isLate || status.restartCount() > 0)) {
        boolean isInit =
            pod.spec().initContainers().anyMatch(each -> isInitStep(each, status.name()));
        put(rules, isInit ? "duration" : "ready-delay", status, isInit ? "forever" : "never");
      }
    } else if (reason.equals("CrashLoopBackOff")) {
      addCrash(rules, status, status.lastState().terminated());
    } else if (status.state().terminated().isPresent()) {
      if (status.state().terminated().exitCode() != 0) {
        addCrash(rules, status, status.state().terminated());
      }
    } else if (!STARTING.contains(reason) || (isLate && reason.equals("ContainerCreating"))) {
      put(rules, "waiting-reason", status, reason);
      put(rules, "waiting-message", status, status.state().waiting().message());
    }
  }

  private static boolean isInitStep(Container container, String name) {
    return container.name().equals(name) && !Pods.isSidecar(container);
  }

  private static void addCrash(
      Map<String, String> rules, ContainerStatus status, ContainerStateTerminated run) {
    put(rules, "duration", status, "1s");
    put(rules, "ready-delay", status, "never");
    put(rules, "exit-code", status, Integer.toString(run.isPresent() ? run.exitCode() & 0xff : 1));
    put(rules, "exit-reason", status, run.reason());
    put(rules, "exit-message", status, run.message());
  }

  private static void put(
      Map<String, String> rules, String rule, ContainerStatus container, String value) {
    String key = PREFIX + rule + "." + container.name();
    // If the container's name is too long for an annotation, the rule is for all containers.
    if (!value.isEmpty()) {
      rules.putIfAbsent(NameRules.labelKey(key).isEmpty() ? key : PREFIX + rule, value);
    }
  }

  /// Returns the ConfigMaps that [PodOrigin] describes.
  ///
  /// The newest Pod of a ReplicaSet or Job is the best evidence of how its next one will do. A Pod
  /// of a StatefulSet or DaemonSet is evidence only for its replacement, unless all are broken.
  List<ConfigMap> ofWorkloads(List<Pod> pods) {
    Map<PodOrigin, List<Pod>> byRevision = new LinkedHashMap<>();
    for (Pod pod : pods) {
      if (Pods.isActive(pod) && pod.status().startTime().isPresent()) {
        PodOrigin.of(pod)
            .filter(origin -> !origin.revision().isEmpty())
            .ifPresent(
                origin ->
                    byRevision
                        .computeIfAbsent(origin.ofAnyInstance(), _ -> new ArrayList<>())
                        .add(pod));
      }
    }
    Map<ObjectKey, ConfigMap> records = new LinkedHashMap<>();
    byRevision.forEach(
        (revision, all) -> {
          all.sort(
              Comparator.comparing(pod -> pod.metadata().creationTimestamp().orElse(Instant.MIN)));
          boolean hasInstances = !PodOrigin.of(all.getLast()).equals(Optional.of(revision));
          if (!hasInstances || all.stream().noneMatch(pod -> failuresOf(pod).isEmpty())) {
            record(revision, all.getLast(), records);
          } else {
            all.forEach(pod -> record(PodOrigin.of(pod).orElseThrow(), pod, records));
          }
        });
    return List.copyOf(records.values());
  }

  private void record(PodOrigin origin, Pod evidence, Map<ObjectKey, ConfigMap> records) {
    ObjectValue.Builder rules = ObjectValue.builder();
    Map<String, String> failures = failuresOf(evidence);
    if (!failures.isEmpty()) {
      failures.forEach(rules::put);
      ObjectKey key = origin.failures();
      ConfigMap known =
          records.getOrDefault(
              key,
              new ConfigMap()
                  .withName(key.name())
                  .withNamespace(key.namespace())
                  .withAnnotation(PREFIX + "workload", origin.workload()));
      Value text = Value.of(rules.build().toJson());
      records.put(key, ConfigMap.of(known.json().withAt(text, "data", origin.revision())));
    }
  }
}
