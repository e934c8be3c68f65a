package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.diff.FieldChange;
import io.binnacle.apimachinery.diff.ObjectDiff;
import io.binnacle.dashboard.history.Phrase.Rank;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Puts those changes of a status into words that span several fields: the states of containers,
/// the counts of Pods, and conditions.
record StatusPhrases(ObjectValue before, ObjectValue after) {
  /// The conditions of a Pod that say no more than its containers and `Ready` do.
  private static final Set<String> MINOR_POD_CONDITIONS =
      Set.of("PodReadyToStartContainers", "Initialized", "ContainersReady");

  private static final Set<String> GOOD_CONDITIONS = Set.of("Ready", "Available");

  /// A field of the status of a workload that counts Pods.
  private record Counter(String field, Rank rank, String state) {}

  private static final List<Counter> COUNTERS =
      List.of(
          new Counter("replicas", Rank.MAIN, "in total"),
          new Counter("currentNumberScheduled", Rank.MAIN, "in total"),
          new Counter("active", Rank.MAIN, "active"),
          new Counter("readyReplicas", Rank.MAIN, "ready"),
          new Counter("numberReady", Rank.MAIN, "ready"),
          new Counter("ready", Rank.MAIN, "ready"),
          new Counter("updatedReplicas", Rank.MAIN, "up to date"),
          new Counter("updatedNumberScheduled", Rank.MAIN, "up to date"),
          new Counter("terminatingReplicas", Rank.MAIN, "terminating"),
          new Counter("terminating", Rank.MAIN, "terminating"),
          new Counter("succeeded", Rank.MAIN, "succeeded"),
          new Counter("failed", Rank.MAIN, "failed"),
          new Counter("availableReplicas", Rank.DETAIL, "available"),
          new Counter("numberAvailable", Rank.DETAIL, "available"),
          new Counter("unavailableReplicas", Rank.DETAIL, "unavailable"),
          new Counter("numberUnavailable", Rank.DETAIL, "unavailable"));

  Stream<Phrase> all() {
    Stream<Phrase> ofKind =
        isPod()
            ? Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> items(list, "name", StatusPhrases::container))
            : isWorkload() ? counters() : Stream.empty();
    return Stream.concat(ofKind, items("conditions", "type", this::condition));
  }

  /// Returns the rank of a single field, which is low if [#all] has better words for its change.
  Rank rankOf(FieldChange change) {
    if (!change.path().getFirst().name().equals("status")) {
      return Rank.MAIN;
    }
    String field = change.path().size() > 1 ? change.path().get(1).name() : "";
    if (field.isEmpty() || field.equals("conditions") || isWorkload()) {
      return Rank.ROUTINE;
    }
    return isPod() ? Rank.DETAIL : Rank.MAIN;
  }

  private boolean isPod() {
    return after.hasTextAt("v1", "apiVersion") && after.hasTextAt("Pod", "kind");
  }

  private boolean isWorkload() {
    return after.hasTextAt("apps/v1", "apiVersion")
        || (after.hasTextAt("batch/v1", "apiVersion") && after.hasTextAt("Job", "kind"));
  }

  /// Describes the items of a list, each with its earlier version or an empty object.
  private Stream<Phrase> items(
      String list, String key, BiFunction<ObjectValue, ObjectValue, Stream<Phrase>> describe) {
    Map<String, ObjectValue> earlier = new HashMap<>();
    first(before, list).forEach(item -> earlier.put(item.text(key).orElse(""), item));
    return first(after, list)
        .flatMap(
            item ->
                item.text(key).stream()
                    .map(name -> earlier.getOrDefault(name, ObjectValue.empty()))
                    .flatMap(old -> describe.apply(old, item)));
  }

  private static Stream<ObjectValue> first(ObjectValue object, String list) {
    return object.objects("status", list).stream().limit(ObjectDiff.MAX_CHANGES);
  }

  private Stream<Phrase> counters() {
    return COUNTERS.stream()
        .filter(counter -> count(before, counter) != count(after, counter))
        .map(
            counter ->
                new Phrase(
                    counter.rank(),
                    Phrase.counted(count(after, counter), "Pod") + " " + counter.state()));
  }

  private static long count(ObjectValue workload, Counter counter) {
    return workload.integer("status", counter.field()).orElse(0L);
  }

  private Stream<Phrase> condition(ObjectValue old, ObjectValue condition) {
    String type = condition.text("type").orElse("");
    String status = condition.text("status").orElse("Unknown");
    Optional<String> reason = condition.text("reason").filter(text -> !text.isEmpty());
    boolean isTrue = status.equals("True");
    boolean isPodReady = isPod() && type.equals("Ready");
    boolean isStarting = isPodReady && old.isEmpty() && !isTrue;
    Rank rank =
        isStarting || (isPod() && MINOR_POD_CONDITIONS.contains(type)) ? Rank.DETAIL : Rank.MAIN;
    if (!old.text("status").equals(condition.text("status"))) {
      // Good news needs no reason, and the containers of a Pod have a better one.
      boolean isObvious = isPodReady || (isTrue && GOOD_CONDITIONS.contains(type));
      String why = reason.filter(_ -> !isObvious).map(text -> " (" + text + ")").orElse("");
      return Stream.of(new Phrase(rank, type + " became " + status + why));
    }
    if (reason.isPresent() && !reason.equals(old.text("reason"))) {
      return Stream.of(new Phrase(isPod() ? Rank.DETAIL : rank, type + ": " + reason.get()));
    }
    return condition
        .text("message")
        .filter(message -> !old.hasTextAt(message, "message"))
        .map(message -> Phrase.detail(type + ": " + message))
        .stream();
  }

  private static Stream<Phrase> container(ObjectValue old, ObjectValue container) {
    String name = "container " + container.text("name").orElse("");
    // The kubelet may report an exit only together with the state that followed it.
    Optional<String> exit =
        Stream.of("state", "lastState")
            .flatMap(state -> container.object(state, "terminated").stream())
            .findFirst()
            .filter(terminated -> !isReported(terminated, old))
            .map(StatusPhrases::exit);
    Optional<String> waiting =
        container
            .text("state", "waiting", "reason")
            .filter(reason -> !old.hasTextAt(reason, "state", "waiting", "reason"))
            .map(reason -> "is waiting (" + reason + ")");
    Optional<String> start =
        container
            .object("state", "running")
            .filter(running -> !old.object("state", "running").equals(Optional.of(running)))
            .map(_ -> container.integer("restartCount").orElse(0L))
            .map(
                restarts -> restarts == 0 ? "started" : "started again (restart " + restarts + ")");
    List<String> events = Stream.of(exit, waiting, start).flatMap(Optional::stream).toList();
    return events.isEmpty()
        ? Stream.empty()
        : Stream.of(Phrase.main(name + " " + String.join(" and ", events)));
  }

  private static boolean isReported(ObjectValue terminated, ObjectValue container) {
    return Stream.of("state", "lastState")
        .anyMatch(state -> container.object(state, "terminated").equals(Optional.of(terminated)));
  }

  private static String exit(ObjectValue terminated) {
    return "exited with code "
        + terminated.integer("exitCode").orElse(0L)
        + terminated
            .text("reason")
            .filter(reason -> !reason.equals("Error") && !reason.equals("Completed"))
            .map(reason -> " (" + reason + ")")
            .orElse("");
  }
}
