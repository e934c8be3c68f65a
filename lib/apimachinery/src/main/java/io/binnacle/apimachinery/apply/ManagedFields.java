package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.ManagerId.Operation;
import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The decoded `metadata.managedFields` of an object, with one entry for each manager. Confined to
/// one thread; the static methods are thread-safe.
public final class ManagedFields {
  /// The most managers with the operation Update.
  private static final int MAX_UPDATERS = 10;

  /// The name of the managers into which the oldest are merged, one for each API version.
  private static final String ANCIENT_CHANGES = "ancient-changes";

  /// Apply managers come before Update managers, the oldest first.
  private static final Comparator<ManagerEntry> ORDER =
      Comparator.comparing((ManagerEntry entry) -> entry.id().operation())
          .thenComparing(ManagerEntry::compareTime)
          .thenComparing(entry -> entry.id().manager(), GoStrings::compare)
          .thenComparing(ManagerEntry::apiVersion, GoStrings::compare)
          .thenComparing(entry -> entry.id().subresource(), GoStrings::compare);

  private final Map<ManagerId, ManagerEntry> byManager = new LinkedHashMap<>();

  ManagedFields() {}

  /// Decodes entries. Of two for one manager, the last counts.
  static ManagedFields decode(List<Value> entries) throws MalformedFieldsException {
    ManagedFields managed = new ManagedFields();
    for (int i = 0; i < entries.size(); i++) {
      ManagerEntry entry = ManagerEntry.decode(entries.get(i), i);
      managed.put(entry.time().isPresent() ? entry : entry.at(managed.timeOf(entry.id())));
    }
    return managed;
  }

  /// Decodes entries; returns no managers if an entry is malformed.
  static ManagedFields decodeOrEmpty(List<Value> entries) {
    try {
      return decode(entries);
    } catch (MalformedFieldsException _) {
      return new ManagedFields();
    }
  }

  ListValue encode() {
    List<ManagerEntry> sorted = new ArrayList<>(byManager.values());
    sorted.sort(ORDER);
    Value[] entries = new Value[sorted.size()];
    for (int i = 0; i < entries.length; i++) {
      entries[i] = sorted.get(i).encode();
    }
    return ListValue.of(entries);
  }

  boolean isEmpty() {
    return byManager.isEmpty();
  }

  /// Returns the entries, which later changes do not affect.
  List<ManagerEntry> all() {
    return List.copyOf(byManager.values());
  }

  @Nullable ManagerEntry get(ManagerId id) {
    return byManager.get(id);
  }

  Optional<String> timeOf(ManagerId id) {
    return Optional.ofNullable(get(id)).flatMap(ManagerEntry::time);
  }

  void put(ManagerEntry entry) {
    byManager.put(entry.id(), entry);
  }

  /// Puts an entry, or removes its manager if the entry has no fields.
  void putOrRemove(ManagerEntry entry) {
    byManager.compute(entry.id(), (_, _) -> entry.fields().isEmpty() ? null : entry);
  }

  void remove(ManagerId id) {
    byManager.remove(id);
  }

  /// Has [#encode] write all field sets anew. A client may have sent them in another order, or with
  /// steps that mean nothing.
  void dropEncodedForms() {
    byManager.replaceAll(
        (id, entry) -> new ManagerEntry(id, entry.apiVersion(), entry.fields(), entry.time()));
  }

  /// Merges the oldest Update managers while there are too many. The oldest of an API version is
  /// merged only together with the next, since that alone would save no entry.
  void limitUpdaters() {
    if (byManager.size() <= MAX_UPDATERS) {
      return;
    }
    List<ManagerEntry> updaters = new ArrayList<>(byManager.values());
    updaters.removeIf(entry -> entry.id().operation() != Operation.UPDATE);
    int excess = updaters.size() - MAX_UPDATERS;
    if (excess <= 0) {
      return;
    }
    Comparator<ManagerEntry> byTime = ManagerEntry::compareTime;
    updaters.sort(byTime.thenComparing(ManagerEntry::id));
    Map<String, ManagerEntry> oldest = new HashMap<>();
    for (ManagerEntry entry : updaters) {
      ManagerEntry older = oldest.putIfAbsent(entry.apiVersion(), entry);
      if (older != null && excess > 0) {
        ManagerId id = ManagerId.forUpdate(ANCIENT_CHANGES, entry.apiVersion(), "");
        ManagerEntry ancient = byManager.getOrDefault(id, older);
        remove(ancient.id());
        put(
            new ManagerEntry(
                id, entry.apiVersion(), entry.fields().union(ancient.fields()), entry.time()));
        remove(entry.id());
        excess--;
      }
    }
  }

  /// Returns why `metadata.managedFields` of an object cannot be decoded; empty if it can be.
  public static Optional<String> decodingError(ObjectValue object) {
    try {
      decode(entries(object));
      return Optional.empty();
    } catch (MalformedFieldsException malformed) {
      return Optional.of(String.valueOf(malformed.getMessage()));
    }
  }

  /// Returns the entries of `metadata.managedFields` of an object.
  public static List<Value> entries(ObjectValue object) {
    return object.items("metadata", "managedFields");
  }

  /// Returns the object without `metadata.managedFields`.
  public static ObjectValue withoutEntries(ObjectValue object) {
    return object.withoutAt("metadata", "managedFields");
  }

  /// Returns the object with these entries in `metadata.managedFields`.
  public static ObjectValue withEntries(ObjectValue object, ListValue entries) {
    return entries.isEmpty()
        ? withoutEntries(object)
        : object.withAt(entries, "metadata", "managedFields");
  }

  /// Keeps an empty `managedFields`: unlike an absent one, it resets the field managers.
  public static ObjectValue keepReset(ObjectValue sent, ObjectValue normalized) {
    return sent.at("metadata", "managedFields").filter(ListValue.empty()::equals).isPresent()
        ? normalized.withAt(ListValue.empty(), "metadata", "managedFields")
        : normalized;
  }

  /// Returns the updated object. If only timestamps in its `metadata.managedFields` changed, it
  /// gets the old ones back, so that nothing needs to be stored.
  public static ObjectValue ignoreTimestampChanges(ObjectValue updated, ObjectValue old) {
    List<Value> entries = entries(updated);
    List<Value> oldEntries = entries(old);
    if (entries.isEmpty() || entries.size() != oldEntries.size() || entries.equals(oldEntries)) {
      return updated;
    }
    for (int i = 0; i < entries.size(); i++) {
      if (!withoutTime(entries.get(i)).equals(withoutTime(oldEntries.get(i)))) {
        return updated;
      }
    }
    return withoutEntries(updated).equals(withoutEntries(old))
        ? updated.withAt(new ListValue(oldEntries), "metadata", "managedFields")
        : updated;
  }

  private static Value withoutTime(Value entry) {
    return entry instanceof ObjectValue object ? object.without("time") : entry;
  }
}
