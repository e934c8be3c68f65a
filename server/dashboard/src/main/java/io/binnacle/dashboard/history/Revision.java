package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.diff.FieldChange;
import io.binnacle.apimachinery.diff.ObjectDiff;
import io.binnacle.dashboard.history.RevisionReport.Write;
import io.binnacle.json.Json;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One change of an object.
///
/// @param before empty for a creation
/// @param after empty for a deletion
record Revision(long number, Optional<ObjectValue> before, Optional<ObjectValue> after) {

  /// After this many bytes of a revision's diff, the other changes are only counted.
  private static final int MAX_DIFF_BYTES = 64 << 10;

  /// A diff is kept as text, and copied while the response is encoded.
  private static final long DIFF_COPIES = 6;

  /// How much of a diff is returned.
  ///
  /// @param valueLength in characters
  record Detail(int changes, int valueLength, SecretDisplay secrets) {}

  /// Parses both versions, within the memory budget.
  static Revision of(long number, Event event) {
    return new Revision(
        number,
        event.previous().map(Revision::parse),
        RetainedChanges.entryAfter(event).map(Revision::parse));
  }

  private static ObjectValue parse(Entry entry) {
    ObjectMemory.reserveToChange(entry.value());
    return JsonReader.readStored(entry.value().unsafeArray());
  }

  /// @param received when this server received the revision, if that is known
  RevisionReport report(Optional<Instant> received, Detail detail) {
    ObjectValue old = before.orElse(ObjectValue.empty());
    ObjectDiff diff =
        after
            .map(current -> diff(old, current, detail))
            .orElseGet(() -> ObjectDiff.between(ObjectValue.empty(), ObjectValue.empty()));
    List<FieldChange> changes = diff.firstChanges();
    Optional<ObjectValue> author =
        after
            .filter(_ -> !beginsDeletion() && !endsGracePeriod() && !isBinding())
            .flatMap(current -> ChangeAuthor.find(old, current, changes));
    boolean isStatusUpdate = isStatusUpdate(author, diff);
    boolean showsValues = detail.secrets() == SecretDisplay.AS_STORED && !isCoreKind("Secret");
    List<ShownChange> shown = shown(changes, detail);
    return new RevisionReport(
        number,
        before.isEmpty() ? "created" : after.isEmpty() ? "deleted" : "modified",
        isStatusUpdate,
        /* isCause= */ !isStatusUpdate && !isBinding() && !isTerminating(old),
        ChangeDescription.of(this, changes, showsValues),
        actor(author, isStatusUpdate && diff.count() > 0),
        received.map(Instant::toString).or(() -> author.flatMap(entry -> entry.text("time"))),
        isBinding() ? bindingOf(old) : writeOf(author.orElse(ObjectValue.empty())),
        shown,
        diff.count() - shown.size());
  }

  private static Write writeOf(ObjectValue author) {
    return new Write(author.text("manager"), author.text("operation"), author.text("subresource"));
  }

  private static Write bindingOf(ObjectValue pod) {
    String scheduler = pod.text("spec", "schedulerName").orElse("");
    return new Write(Optional.of(scheduler), Optional.of("Create"), Optional.of("binding"));
  }

  /// Returns empty for a deletion, whose actor [DeletionActors] infers from other changes.
  private Optional<Actor> actor(Optional<ObjectValue> author, boolean changesStatus) {
    if (isBinding()) {
      return latest()
          .text("spec", "schedulerName")
          .map(name -> Actor.inferred(name, "the Pod names this scheduler"));
    }
    return author
        .flatMap(entry -> entry.text("manager"))
        .map(Actor::recorded)
        .or(
            () ->
                ChangeAuthor.ofStatus(latest())
                    .filter(_ -> changesStatus)
                    .map(name -> Actor.inferred(name, "no other manager writes this status")));
  }

  private static List<ShownChange> shown(List<FieldChange> changes, Detail detail) {
    List<ShownChange> shown = new ArrayList<>();
    int bytes = 0;
    for (FieldChange change : changes) {
      if (shown.size() == detail.changes() || bytes > MAX_DIFF_BYTES) {
        break;
      }
      shown.add(ShownChange.of(change, detail.valueLength()));
      bytes += Json.write(shown.getLast()).length;
    }
    RequestMemory.current().reserve(DIFF_COPIES * bytes);
    return shown;
  }

  private static ObjectDiff diff(ObjectValue old, ObjectValue current, Detail detail) {
    return ObjectDiff.between(
        withoutBookkeeping(detail.secrets().apply(old, old)),
        withoutBookkeeping(detail.secrets().apply(current, old)));
  }

  private static ObjectValue withoutBookkeeping(ObjectValue object) {
    return ManagedFields.withoutEntries(object).without("apiVersion").without("kind");
  }

  /// Whether it reports the effect of an earlier change.
  private boolean isStatusUpdate(Optional<ObjectValue> author, ObjectDiff diff) {
    return before.isPresent()
        && after.isPresent()
        && (author.filter(entry -> entry.hasTextAt("status", "subresource")).isPresent()
            || diff.isOnlyStatus());
  }

  /// Returns the object after the change, or its last state if it was deleted.
  ObjectValue latest() {
    return after.or(() -> before).orElse(ObjectValue.empty());
  }

  boolean isCoreKind(String kind) {
    return latest().hasTextAt("v1", "apiVersion") && latest().hasTextAt(kind, "kind");
  }

  /// Only a binding can give an existing Pod its node.
  boolean isBinding() {
    return isCoreKind("Pod")
        && before.filter(pod -> pod.text("spec", "nodeName").isEmpty()).isPresent()
        && after.flatMap(pod -> pod.text("spec", "nodeName")).isPresent();
  }

  /// Whether it is the first write of a deletion, which marks the object or removes it at once.
  boolean beginsDeletion() {
    return before.filter(old -> !isTerminating(old)).isPresent()
        && after.map(Revision::isTerminating).orElse(true);
  }

  /// Whether it is the write of a second delete request, which does not wait any longer.
  boolean endsGracePeriod() {
    return before.filter(old -> gracePeriod(old) > 0).isPresent()
        && after.map(current -> gracePeriod(current) == 0).orElse(true);
  }

  /// Returns the seconds that a terminating object was given; 0 for other objects.
  static long gracePeriod(ObjectValue object) {
    return object.integer("metadata", "deletionGracePeriodSeconds").orElse(0L);
  }

  private static boolean isTerminating(ObjectValue object) {
    return object.text("metadata", "deletionTimestamp").isPresent();
  }
}
