package io.binnacle.controllers.volumeattachment;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.volumeattachment.WantedVolumes.Wanted;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Records Events for the pods that wait for a volume: each problem once, and when the volume is
/// attached. Not thread-safe.
final class AttachmentEvents {
  /// The last problem of each attachment that pods wait for, by its node and its name.
  private final Map<String, Map<String, String>> problems = new HashMap<>();

  private final KubernetesVersion version;

  AttachmentEvents(KubernetesVersion version) {
    this.version = version;
  }

  /// Forgets the problems of attachments that no pod needs any more.
  ///
  /// @param wanted the names of those that are needed
  void keepOnly(String node, Set<String> wanted) {
    problems.computeIfPresent(
        node,
        (_, byName) -> {
          byName.keySet().retainAll(wanted);
          return byName.isEmpty() ? null : byName;
        });
  }

  private Map<String, String> problemsOf(Wanted wanted) {
    return problems.computeIfAbsent(wanted.attachment().node(), _ -> new HashMap<>());
  }

  void succeeded(Wanted wanted, TypedClient client) {
    problemsOf(wanted).remove(wanted.attachment().name());
    record(wanted, EventType.NORMAL, "AttachVolume.Attach succeeded", _ -> "", client);
  }

  void failed(Wanted wanted, String why, TypedClient client) {
    reportProblem(wanted, "AttachVolume.Attach failed", _ -> ": " + why, client);
  }

  /// Reports that a volume which can be attached to only one node is attached to another.
  ///
  /// @param users the pods that use the volume there
  void blocked(Wanted wanted, List<Pod> users, TypedClient client) {
    String what =
        VersionChange.WAITING_FOR_DETACH_EVENT.isIn(version)
            ? "Waiting for detach"
            : "Multi-Attach error";
    reportProblem(wanted, what, namespace -> describe(users, namespace), client);
  }

  /// Describes the users of a volume without revealing the pods of other namespaces.
  String describe(List<Pod> users, String namespace) {
    if (users.isEmpty()) {
      return "Volume is already exclusively attached to one node"
          + (VersionChange.WAITING_FOR_DETACH_EVENT.isIn(version)
              ? ", waiting on detach before it can be attached to another node"
              : " and can't be attached to another");
    }
    List<String> names =
        users.stream().filter(user -> user.namespace().equals(namespace)).map(Pod::name).toList();
    List<String> parts = new ArrayList<>();
    if (!names.isEmpty()) {
      parts.add("pod(s) " + String.join(", ", names));
    }
    if (names.size() < users.size()) {
      parts.add((users.size() - names.size()) + " pod(s) in different namespaces");
    }
    return "Volume is already used by " + String.join(" and ", parts);
  }

  /// @param why returns the reason for the pods of a namespace
  private void reportProblem(
      Wanted wanted, String what, UnaryOperator<String> why, TypedClient client) {
    String problem = why.apply(wanted.pods().getFirst().namespace());
    if (!problem.equals(problemsOf(wanted).put(wanted.attachment().name(), problem))) {
      record(wanted, EventType.WARNING, what, why, client);
    }
  }

  private static void record(
      Wanted wanted, EventType type, String what, UnaryOperator<String> why, TypedClient client) {
    String prefix = "%s for volume \"%s\" ".formatted(what, wanted.volume().name());
    String reason = type == EventType.NORMAL ? "SuccessfulAttachVolume" : "FailedAttachVolume";
    for (Pod pod : wanted.pods()) {
      String message = prefix + why.apply(pod.namespace());
      client.recordEvent(pod, type, reason, message);
    }
  }
}
