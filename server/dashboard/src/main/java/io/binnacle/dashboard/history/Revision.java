package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.memory.ObjectMemory;
import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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

  /// A diff is kept as a value, and copied while the response is encoded.
  private static final long DIFF_COPIES = 6;

  /// How much of a diff is returned.
  ///
  /// @param valueLength in characters
  record Detail(int changes, int valueLength, boolean hidesSecretValues) {}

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
  ObjectValue toJson(Optional<Instant> received, Detail detail) {
    ObjectValue old = before.orElse(ObjectValue.empty());
    ObjectDiff diff =
        after
            .map(current -> diff(old, current, detail))
            .orElseGet(() -> ObjectDiff.between(ObjectValue.empty(), ObjectValue.empty()));
    List<FieldChange> changes = diff.firstChanges();
    Optional<ObjectValue> author =
        after.flatMap(current -> ChangeAuthor.find(old, current, changes));
    ObjectValue.Builder json =
        ObjectValue.builder()
            .put("revision", number)
            .put("type", before.isEmpty() ? "created" : after.isEmpty() ? "deleted" : "modified")
            .put("isStatusUpdate", isStatusUpdate(author, diff));
    received
        .map(Instant::toString)
        .or(() -> author.flatMap(entry -> entry.text("time")))
        .ifPresent(time -> json.put("time", time));
    for (String name : List.of("manager", "operation", "subresource")) {
      author.flatMap(entry -> entry.text(name)).ifPresent(text -> json.put(name, text));
    }
    if (isBinding()) {
      json.put("manager", old.text("spec", "schedulerName").orElse(""))
          .put("operation", "Create")
          .put("subresource", "binding");
    }
    List<Value> shown = shown(changes, detail);
    return json.put("changes", new ListValue(shown))
        .put("omittedChanges", diff.count() - shown.size())
        .build();
  }

  private static List<Value> shown(List<FieldChange> changes, Detail detail) {
    List<Value> shown = new ArrayList<>();
    int bytes = 0;
    for (FieldChange change : changes) {
      if (shown.size() == detail.changes() || bytes > MAX_DIFF_BYTES) {
        break;
      }
      shown.add(change.toJson(detail.valueLength()));
      bytes += JsonWriter.write(shown.getLast()).length;
    }
    RequestMemory.current().reserve(DIFF_COPIES * bytes);
    return shown;
  }

  private static ObjectDiff diff(ObjectValue old, ObjectValue current, Detail detail) {
    boolean hides = detail.hidesSecretValues();
    return ObjectDiff.between(
        withoutBookkeeping(hides ? SecretValues.hide(old) : old),
        withoutBookkeeping(hides ? SecretValues.hide(current, old) : current));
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

  /// Only a binding can give an existing Pod its node.
  private boolean isBinding() {
    return before
            .filter(old -> old.hasTextAt("v1", "apiVersion") && old.hasTextAt("Pod", "kind"))
            .filter(pod -> pod.text("spec", "nodeName").isEmpty())
            .isPresent()
        && after.flatMap(pod -> pod.text("spec", "nodeName")).isPresent();
  }
}
