package io.binnacle.compatibility;

import static io.binnacle.compatibility.StandInNodes.text;

import io.binnacle.testing.ProcessResult;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Judges a [RehearsalCase] by what happens on a real control plane. Confined to one thread.
final class ObservedChange {
  private final RehearsalCase change;
  private final StandInNodes cluster;
  private final Map<String, Workload> before;
  private final Set<String> harmed = new TreeSet<>();
  private final Set<String> affected = new TreeSet<>();
  private final Set<String> probed = new TreeSet<>();
  private boolean hasFailed;

  /// @param desired 0 for a CronJob
  /// @param updated how many Pods have the current template
  private record Workload(int desired, int updated, List<JsonNode> pods) {
    long ready() {
      return pods.stream().filter(StandInNodes::isReady).count();
    }

    boolean isComplete() {
      return ready() >= desired && updated >= desired;
    }

    Set<String> uids() {
      return pods.stream().map(pod -> text(pod, "/metadata/uid")).collect(Collectors.toSet());
    }
  }

  ObservedChange(RehearsalCase change, StandInNodes cluster) {
    this.change = change;
    this.cluster = cluster;
    this.before = read();
  }

  private Map<String, Workload> read() {
    String namespace = "/namespaces/" + change.name() + "/";
    List<JsonNode> pods =
        cluster.list("/api/v1" + namespace + "pods").stream()
            .filter(StandInNodes::isActive)
            .toList();
    Map<String, Workload> all = new TreeMap<>();
    change
        .workloads()
        .forEach(
            (name, kind) -> {
              String api =
                  kind.equals("Pod")
                      ? "/api/v1"
                      : kind.equals("CronJob") ? "/apis/batch/v1" : "/apis/apps/v1";
              List<JsonNode> own =
                  pods.stream()
                      .filter(pod -> text(pod, "/metadata/labels/app").equals(name))
                      .toList();
              cluster
                  .list(
                      api
                          + namespace
                          + kind.toLowerCase(Locale.ROOT)
                          + "s?fieldSelector=metadata.name="
                          + name)
                  .stream()
                  .filter(StandInNodes::isActive)
                  .forEach(object -> all.put(name, workloadOf(kind, object, own)));
            });
    return all;
  }

  private static Workload workloadOf(String kind, JsonNode object, List<JsonNode> pods) {
    return switch (kind) {
      case "Pod" -> new Workload(1, 1, pods);
      case "CronJob" -> new Workload(0, 0, pods);
      case "DaemonSet" ->
          new Workload(
              object.at("/status/desiredNumberScheduled").asInt(0),
              object.at("/status/updatedNumberScheduled").asInt(0),
              pods);
      default ->
          new Workload(
              object.at("/spec/replicas").asInt(0),
              object.at("/status/updatedReplicas").asInt(0),
              pods);
    };
  }

  /// Compares the cluster at rest with what it was.
  void judge(ProcessResult command) {
    hasFailed = command.status() != 0;
    Map<String, Workload> after = read();
    before.forEach(
        (name, old) -> {
          Workload now = after.get(name);
          if (now == null || !now.uids().equals(old.uids()) || now.desired() != old.desired()) {
            affected.add(name);
          }
          if (now == null
              ? !name.equals(change.named())
              : suffers(name, old, now) || isRefused(name, command)) {
            harmed.add(name);
          }
        });
    cluster
        .list("/api/v1/namespaces/" + change.name() + "/events?fieldSelector=reason=Preempted")
        .forEach(event -> harmed.add(text(event, "/involvedObject/name").replaceFirst("-.*", "")));
  }

  private boolean suffers(String name, Workload old, Workload now) {
    boolean wasDown =
        old.ready() > 0 && now.desired() > 0 && cluster.lowestOf(change.name() + "/" + name) == 0;
    // A Pod that could not start has a new problem if it cannot even be placed.
    boolean hasLostPlace =
        !old.isComplete()
            && now.pods().stream().anyMatch(pod -> text(pod, "/spec/nodeName").isEmpty())
            && old.pods().stream().noneMatch(pod -> text(pod, "/spec/nodeName").isEmpty());
    return now.ready() < Math.min(old.ready(), now.desired())
        || (old.isComplete() && !now.isComplete())
        || hasLostPlace
        || (change.change().disrupts() && wasDown);
  }

  /// Whether kubectl has given up evicting one of the workload's Pods.
  private static boolean isRefused(String workload, ProcessResult command) {
    return command
        .err()
        .lines()
        .anyMatch(
            line ->
                line.contains("global timeout reached")
                    && line.contains("pods/\"" + workload + "-"));
  }

  /// Returns the commands that make each healthy workload create a Pod.
  String probe() {
    StringBuilder commands = new StringBuilder();
    read()
        .forEach(
            (name, now) -> {
              String kind = change.workloads().get(name);
              if (change.change().isLatent() && !"Pod".equals(kind)) {
                probed.add(name);
                commands.append("kubectl -n ").append(change.name());
                commands.append(
                    "CronJob".equals(kind)
                        ? " create job %s-now --from=cronjob/%1$s\n".formatted(name)
                        : " delete pod %s\n"
                            .formatted(text(now.pods().getLast(), "/metadata/name")));
              }
            });
    return commands.toString();
  }

  /// Must follow [#probe].
  RehearsalResult result() {
    read()
        .forEach(
            (name, now) -> {
              Workload old = before.getOrDefault(name, now);
              boolean lacksSettings =
                  now.pods().stream()
                      .anyMatch(pod -> pod.toString().contains("CreateContainerConfigError"));
              if (probed.contains(name)
                  && (lacksSettings || now.pods().size() < Math.max(1, old.pods().size()))) {
                harmed.add(name);
              }
            });
    affected.addAll(harmed);
    return new RehearsalResult(
        hasFailed || !harmed.isEmpty() ? "harmful" : "harmless", harmed, affected);
  }
}
