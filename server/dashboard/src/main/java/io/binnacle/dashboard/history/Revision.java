package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// One change of an object.
///
/// @param before empty for a creation
/// @param after empty for a deletion
record Revision(long number, Optional<ObjectValue> before, Optional<ObjectValue> after) {

  /// How much of a diff is returned.
  ///
  /// @param valueLength in characters
  record Detail(int changes, int valueLength, boolean hidesSecretValues) {}

  static Revision of(long number, Event event) {
    return new Revision(
        number,
        event.previous().map(Revision::parse),
        RetainedChanges.entryAfter(event).map(Revision::parse));
  }

  private static ObjectValue parse(Entry entry) {
    return JsonReader.readStored(entry.value().unsafeArray());
  }

  /// @param received when this server received the revision, if that is known
  ObjectValue toJson(Optional<Instant> received, Detail detail) {
    ObjectValue old = before.orElse(ObjectValue.empty());
    List<FieldChange> changes =
        after.map(current -> changes(old, current, detail)).orElse(List.of());
    Optional<ObjectValue> author =
        after.flatMap(current -> ChangeAuthor.find(old, current, changes));
    ObjectValue.Builder json =
        ObjectValue.builder()
            .put("revision", number)
            .put("type", before.isEmpty() ? "created" : after.isEmpty() ? "deleted" : "modified")
            .put("isStatusUpdate", isStatusUpdate(author, changes));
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
    List<Value> shown =
        changes.stream()
            .limit(detail.changes())
            .<Value>map(change -> change.toJson(detail.valueLength()))
            .toList();
    return json.put("changes", new ListValue(shown))
        .put("omittedChanges", changes.size() - shown.size())
        .build();
  }

  private static List<FieldChange> changes(ObjectValue old, ObjectValue current, Detail detail) {
    boolean hides = detail.hidesSecretValues();
    return FieldChange.between(
        withoutBookkeeping(hides ? SecretValues.hide(old) : old),
        withoutBookkeeping(hides ? SecretValues.hide(current, old) : current));
  }

  private static ObjectValue withoutBookkeeping(ObjectValue object) {
    return ManagedFields.withoutEntries(object).without("apiVersion").without("kind");
  }

  /// Whether it reports the effect of an earlier change.
  private boolean isStatusUpdate(Optional<ObjectValue> author, List<FieldChange> changes) {
    return before.isPresent()
        && after.isPresent()
        && (author.filter(entry -> entry.hasTextAt("status", "subresource")).isPresent()
            || changes.stream()
                .allMatch(change -> change.path().getFirst().name().equals("status")));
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
