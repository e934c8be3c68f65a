package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.cluster.release.ServerVersions.Server;
import io.binnacle.cluster.upgrade.PreflightSurvey.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Decides whether the servers can take a step. Their invariant is that no two of them are more
/// than one minor version apart, so each must serve the version before or after the step. Pure.
final class ServerPreflightChecks {
  private ServerPreflightChecks() {}

  static List<PreflightFinding> of(VersionStep step, List<Answer> answers) {
    List<PreflightFinding> concerns = new ArrayList<>();
    Map<String, Set<String>> missingApis = new TreeMap<>();
    for (Answer answer : answers) {
      ofServer(step, answer).ifPresent(concerns::add);
      answer
          .readiness()
          .map(RestartPreflight::missingApis)
          .orElse(Map.of())
          .forEach(
              (api, users) -> missingApis.computeIfAbsent(api, _ -> new TreeSet<>()).addAll(users));
    }
    missingApis.forEach(
        (api, users) ->
            concerns.add(
                new PreflightFinding(
                    "used-api",
                    /* isBlocker= */ false,
                    "Kubernetes %s will not serve %s, which clients have used: %s"
                        .formatted(
                            step.to(),
                            api,
                            users.stream()
                                .map(FieldError::quote)
                                .collect(Collectors.joining(", "))))));
    return concerns;
  }

  private static Optional<PreflightFinding> ofServer(VersionStep step, Answer answer) {
    Server server = answer.server();
    String name = server.name();
    boolean isIgnored = step.ignoredServers().contains(name);
    boolean isInRange = server.serves(step.from()) || server.serves(step.to());
    if (answer.olderRelease().isPresent()) {
      return blocker(
          "server-release",
          "server %s runs release %s, which does not support Kubernetes %s; upgrade Binnacle there"
              .formatted(name, answer.olderRelease().get(), step.to()));
    }
    if (!answer.hasResponded() && !server.isRunning()) {
      // A rollback must remain possible when a server does not come back from an upgrade.
      boolean isTolerated = isIgnored || (isInRange && !step.isUpgrade());
      return Optional.of(
          new PreflightFinding("server-down", !isTolerated, down(server, isInRange, isTolerated)));
    }
    if (!isInRange && server.version().isPresent()) {
      return blocker(
          "server-version",
          "server %s still serves Kubernetes %s; restart it, so that it serves %s"
              .formatted(name, server.version().get(), step.from()));
    }
    if (!answer.hasResponded()) {
      return blocker(
          "server-silent",
          "server %s does not respond: it is starting or overloaded; try again".formatted(name));
    }
    if (answer.readiness().isEmpty()) {
      return blocker(
          "server-release",
          "the release of server %s does not support Kubernetes %s; upgrade Binnacle there"
              .formatted(name, step.to()));
    }
    String advice =
        isIgnored
            ? ""
            : ". Restart it with other settings first, or add --ignore-server "
                + name
                + " to change them at its next restart";
    return answer
        .readiness()
        .get()
        .obstacle()
        .map(
            why -> "server %s could not start on Kubernetes %s: %s".formatted(name, step.to(), why))
        .map(message -> new PreflightFinding("server-flags", !isIgnored, message + advice));
  }

  private static String down(Server server, boolean isInRange, boolean isTolerated) {
    String risk =
        isInRange
            ? "so its release and flags cannot be checked"
            : "and may still serve "
                + server.version().map("Kubernetes "::concat).orElse("another version");
    String advice =
        isTolerated
            ? ""
            : "; start it, or add --ignore-server " + server.name() + " if its process has stopped";
    return "server " + server.name() + " is down or unreachable, " + risk + advice;
  }

  private static Optional<PreflightFinding> blocker(String check, String message) {
    return Optional.of(new PreflightFinding(check, /* isBlocker= */ true, message));
  }
}
