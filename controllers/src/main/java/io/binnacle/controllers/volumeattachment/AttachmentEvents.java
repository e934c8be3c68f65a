package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.volumeattachment.WantedVolumes.Wanted;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Records Events for the pods that wait for a volume: each problem once, and when the volume is
/// attached. Not thread-safe.
final class AttachmentEvents {
  /// The last problem of each attachment that pods wait for, by its node and its name.
  private final Map<String, Map<String, String>> problems = new HashMap<>();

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

  void succeeded(Wanted wanted, ControllerClient client) {
    problemsOf(wanted).remove(wanted.attachment().name());
    record(wanted, EventType.NORMAL, "AttachVolume.Attach succeeded", "", client);
  }

  void failed(Wanted wanted, String why, ControllerClient client) {
    reportProblem(wanted, "AttachVolume.Attach failed", ": " + why, client);
  }

  /// Reports that a volume which can be attached to only one node is attached to another.
  ///
  /// @param users the pods that use the volume there
  void blocked(Wanted wanted, List<ObjectValue> users, ControllerClient client) {
    String why =
        users.isEmpty()
            ? "Volume is already exclusively attached to one node and can't be attached to another"
            : "Volume is already used by pod(s) "
                + users.stream().map(ObjectMeta::name).collect(Collectors.joining(", "));
    reportProblem(wanted, "Multi-Attach error", why, client);
  }

  private void reportProblem(Wanted wanted, String what, String why, ControllerClient client) {
    if (!why.equals(problemsOf(wanted).put(wanted.attachment().name(), why))) {
      record(wanted, EventType.WARNING, what, why, client);
    }
  }

  private static void record(
      Wanted wanted, EventType type, String what, String why, ControllerClient client) {
    String message =
        "%s for volume \"%s\" %s".formatted(what, ObjectMeta.name(wanted.volume()), why);
    String reason = type == EventType.NORMAL ? "SuccessfulAttachVolume" : "FailedAttachVolume";
    for (ObjectValue pod : wanted.pods()) {
      client.recordEvent(ObjectMeta.withType(pod, Pods.KIND), type, reason, message);
    }
  }
}
