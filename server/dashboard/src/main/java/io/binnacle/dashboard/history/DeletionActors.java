package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Infers who has deleted objects, which the API does not record, from the changes before and
/// after. Without evidence the actor stays unknown. The manager that has added a finalizer is no
/// evidence, because users often remove the finalizers of others.
///
/// Not thread-safe.
final class DeletionActors {
  private static final String GARBAGE_COLLECTOR = "garbage-collector";
  private static final int MAX_UID_LENGTH = 64;
  private static final int MAX_MESSAGE_LENGTH = 1024;

  private static final Map<String, String> FINALIZER_CONTROLLERS =
      Map.of(
          "foregroundDeletion", GARBAGE_COLLECTOR,
          "orphan", GARBAGE_COLLECTOR,
          "batch.kubernetes.io/job-tracking", "job-controller");

  /// Matches `Deleted pod: web-x`, `Deleted job nightly-1` and `Delete Pod db-0 in StatefulSet`.
  private static final Pattern DELETED_OBJECT = Pattern.compile("[Dd]eleted? (\\w+):? (\\S+)");

  private static final PartialJsonReader EVENT_FIELDS =
      PartialJsonReader.only(
          "reason", "message", "involvedObject.uid", "reportingComponent", "source.component");

  /// One request, which may cause two writes. A later Event may reveal its actor.
  static final class Request {
    private Optional<Actor> actor;

    private Request(Optional<Actor> actor) {
      this.actor = actor;
    }

    Optional<Actor> actor() {
      return actor;
    }
  }

  /// @param kind in lowercase
  private record Dependent(String ownerUid, String kind, String name) {}

  private final boolean infersGarbageCollection;
  private final Map<String, Request> latestByUid = new HashMap<>();
  private final Map<Dependent, Request> awaitingEvent = new HashMap<>();
  private final Set<String> deletedOwners = new HashSet<>();

  /// @param infersGarbageCollection false if the namespace controller may have deleted dependents
  DeletionActors(boolean infersGarbageCollection) {
    this.infersGarbageCollection = infersGarbageCollection;
  }

  /// Takes the next change, and returns its request if it is part of a deletion, or removes the
  /// finalizer of a built-in controller.
  Optional<Request> add(Revision revision) {
    ObjectValue object = revision.latest();
    String uid = uid(object.text("metadata", "uid"));
    List<String> finalizers = object.texts("metadata", "finalizers");
    Request request;
    if (revision.beginsDeletion()) {
      request = new Request(disruptor(revision).or(() -> garbageCollector(object)));
      awaitEvent(object, request);
    } else if (revision.endsGracePeriod()) {
      request = new Request(finisher(object));
    } else if (revision.after().isPresent()) {
      return finalizerController(removedFinalizers(revision))
          .map(actor -> new Request(Optional.of(actor)));
    } else if (!finalizers.isEmpty()) {
      request = new Request(finalizerController(finalizers));
    } else {
      // The request that leaves no grace period and no finalizer also removes the object.
      request = latestByUid.getOrDefault(uid, new Request(Optional.empty()));
    }
    if (Revision.gracePeriod(object) == 0 && finalizers.isEmpty()) {
      latestByUid.put(uid, request);
    }
    if (revision.after().isEmpty() || finalizers.contains("foregroundDeletion")) {
      deletedOwners.add(uid);
    }
    return Optional.of(request);
  }

  /// Takes the next version of an Event, and returns whether it has revealed an actor.
  boolean addEvent(Bytes stored) {
    if (awaitingEvent.isEmpty()) {
      return false;
    }
    ObjectValue event = EVENT_FIELDS.read(stored.unsafeArray());
    Matcher deleted =
        DELETED_OBJECT.matcher(Excerpt.of(event.text("message").orElse(""), MAX_MESSAGE_LENGTH));
    Optional<String> reporter =
        event
            .text("reportingComponent")
            .filter(name -> !name.isEmpty())
            .or(() -> event.text("source", "component"));
    if (!event.hasTextAt("SuccessfulDelete", "reason") || reporter.isEmpty() || !deleted.find()) {
      return false;
    }
    Request request =
        awaitingEvent.remove(
            dependent(event.text("involvedObject", "uid"), deleted.group(1), deleted.group(2)));
    if (request == null || request.actor.isPresent()) {
      return false;
    }
    request.actor =
        Optional.of(Actor.inferred(reporter.get(), "it reported the deletion in an Event"));
    return true;
  }

  private void awaitEvent(ObjectValue object, Request request) {
    String kind = object.text("kind").orElse("");
    String name = object.text("metadata", "name").orElse("");
    object.objects("metadata", "ownerReferences").stream()
        .filter(owner -> owner.flag("controller"))
        .findFirst()
        .ifPresent(owner -> awaitingEvent.put(dependent(owner.text("uid"), kind, name), request));
  }

  private static Dependent dependent(Optional<String> ownerUid, String kind, String name) {
    return new Dependent(uid(ownerUid), kind.toLowerCase(Locale.ROOT), name);
  }

  private static String uid(Optional<String> text) {
    return Excerpt.of(text.orElse(""), MAX_UID_LENGTH);
  }

  /// Returns the reason of the condition that a Pod gets before it is evicted or preempted.
  static Optional<String> disruption(ObjectValue pod) {
    return pod.objects("status", "conditions").stream()
        .filter(
            each -> each.hasTextAt("DisruptionTarget", "type") && each.hasTextAt("True", "status"))
        .findFirst()
        .flatMap(condition -> condition.text("reason"));
  }

  private static Optional<Actor> disruptor(Revision revision) {
    String reason =
        disruption(revision.latest()).filter(_ -> revision.isCoreKind("Pod")).orElse("");
    Optional<String> name =
        switch (reason) {
          case "PreemptionByScheduler" -> Optional.of("scheduler");
          case "DeletionByTaintManager" -> Optional.of("taint-eviction-controller");
          case "DeletionByPodGC" -> Optional.of("pod-garbage-collector");
          default -> Optional.empty();
        };
    return name.map(each -> Actor.inferred(each, "the Pod's disruption reason is " + reason));
  }

  private Optional<Actor> garbageCollector(ObjectValue object) {
    List<ObjectValue> owners = object.objects("metadata", "ownerReferences");
    boolean isGarbage =
        !owners.isEmpty()
            && owners.stream().allMatch(owner -> deletedOwners.contains(uid(owner.text("uid"))));
    return infersGarbageCollection && isGarbage
        ? Optional.of(Actor.inferred(GARBAGE_COLLECTOR, "the owner was deleted before"))
        : Optional.empty();
  }

  /// The kubelet deletes a terminating Pod again as soon as it has reported the final phase. If the
  /// Pod is still running, an unknown client has forced the deletion.
  private static Optional<Actor> finisher(ObjectValue pod) {
    boolean hasEnded =
        pod.hasTextAt("Succeeded", "status", "phase") || pod.hasTextAt("Failed", "status", "phase");
    return ChangeAuthor.ofStatusField(pod, "phase")
        .filter(_ -> hasEnded)
        .map(name -> Actor.inferred(name, "it had just reported that the Pod has stopped"));
  }

  private static List<String> removedFinalizers(Revision update) {
    Set<String> kept = new HashSet<>(update.latest().texts("metadata", "finalizers"));
    return update.before().stream()
        .flatMap(old -> old.texts("metadata", "finalizers").stream())
        .filter(finalizer -> !kept.contains(finalizer))
        .toList();
  }

  private static Optional<Actor> finalizerController(List<String> removed) {
    return Optional.of(removed)
        .filter(all -> all.size() == 1)
        .map(all -> FINALIZER_CONTROLLERS.get(all.getFirst()))
        .map(name -> Actor.inferred(name, "the removed finalizer belongs to it"));
  }
}
