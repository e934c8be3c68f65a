package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.ManagerId.Operation;
import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The decoded `metadata.managedFields` of an object: the field set of each manager and when it
/// last changed. Confined to one thread; the static methods are thread-safe.
public final class ManagedFields {
  private static final String FIELDS_TYPE = "FieldsV1";

  /// The maximum number of managers with the operation Update (`DefaultMaxUpdateManagers`). If
  /// there are more, the oldest are merged.
  private static final int MAX_UPDATE_MANAGERS = 10;

  /// The name of the managers into which the oldest are merged, one for each API version.
  private static final String ANCIENT_CHANGES = "ancient-changes";

  private final Map<ManagerId, VersionedSet> fields;
  private final Map<ManagerId, String> times;

  private ManagedFields(Map<ManagerId, VersionedSet> fields, Map<ManagerId, String> times) {
    this.fields = fields;
    this.times = times;
  }

  static ManagedFields empty() {
    return new ManagedFields(new LinkedHashMap<>(), new HashMap<>());
  }

  /// Decodes entries of `metadata.managedFields`.
  static ManagedFields decode(List<Value> entries) throws MalformedFieldsException {
    ManagedFields managed = empty();
    for (int i = 0; i < entries.size(); i++) {
      if (!(entries.get(i) instanceof ObjectValue entry)) {
        throw new MalformedFieldsException("an entry of managed fields must be an object");
      }
      managed.decode(entry, i);
    }
    return managed;
  }

  /// Decodes entries; returns no managers if an entry is malformed.
  static ManagedFields decodeOrEmpty(List<Value> entries) {
    try {
      return decode(entries);
    } catch (MalformedFieldsException _) {
      return empty();
    }
  }

  private void decode(ObjectValue entry, int position) throws MalformedFieldsException {
    Operation operation =
        switch (text(entry, "operation")) {
          case "Apply" -> Operation.APPLY;
          case "Update" -> Operation.UPDATE;
          default -> throw new MalformedFieldsException("operation must be `Apply` or `Update`");
        };
    String apiVersion = text(entry, "apiVersion");
    if (apiVersion.isEmpty()) {
      throw new MalformedFieldsException("apiVersion must not be empty");
    }
    String type = text(entry, "fieldsType");
    if (type.isEmpty()) {
      throw new MalformedFieldsException("missing fieldsType in managed fields entry " + position);
    }
    if (!type.equals(FIELDS_TYPE)) {
      throw new MalformedFieldsException(
          "invalid fieldsType \"" + type + "\" in managed fields entry " + position);
    }
    boolean isApply = operation == Operation.APPLY;
    ManagerId id =
        new ManagerId(
            text(entry, "manager"),
            operation,
            isApply ? "" : apiVersion,
            text(entry, "subresource"));
    ObjectValue fieldsV1 = entry.object("fieldsV1").orElse(ObjectValue.empty());
    fields.put(
        id, VersionedSet.ofDecoded(FieldsV1.decode(fieldsV1), apiVersion, isApply, fieldsV1));
    entry.text("time").ifPresent(time -> times.put(id, time));
  }

  private static String text(ObjectValue entry, String name) {
    return entry.text(name).orElse("");
  }

  boolean isEmpty() {
    return fields.isEmpty();
  }

  Map<ManagerId, VersionedSet> fields() {
    return fields;
  }

  Map<ManagerId, String> times() {
    return times;
  }

  /// Has [#encode] write all field sets anew. A client may have sent them in another order, or with
  /// elements that mean nothing.
  void dropEncodedForms() {
    fields.replaceAll(
        (_, owned) -> VersionedSet.of(owned.fields(), owned.apiVersion(), owned.isApplied()));
  }

  /// Merges the oldest Update managers, if there are too many, into one for each API version.
  void capUpdateManagers() {
    List<ManagerId> updaters = new ArrayList<>();
    fields.forEach(
        (id, owned) -> {
          if (!owned.isApplied()) {
            updaters.add(id);
          }
        });
    if (updaters.size() <= MAX_UPDATE_MANAGERS) {
      return;
    }
    updaters.sort(
        Comparator.comparingLong((ManagerId id) -> seconds(times.getOrDefault(id, "")))
            .thenComparing(Comparator.naturalOrder()));
    Map<String, ManagerId> firstOfVersion = new HashMap<>();
    int remaining = updaters.size();
    for (int i = 0; i < updaters.size() && remaining > MAX_UPDATE_MANAGERS; i++) {
      ManagerId id = updaters.get(i);
      VersionedSet owned = fields.getOrDefault(id, VersionedSet.EMPTY);
      ManagerId first = firstOfVersion.putIfAbsent(owned.apiVersion(), id);
      if (first == null) {
        continue;
      }
      ManagerId bucket = ManagerId.forUpdate(ANCIENT_CHANGES, owned.apiVersion(), "");
      if (!fields.containsKey(bucket)) {
        fields.put(bucket, fields.getOrDefault(first, VersionedSet.EMPTY));
        fields.remove(first);
      }
      VersionedSet merged = fields.getOrDefault(bucket, VersionedSet.EMPTY);
      fields.put(
          bucket,
          VersionedSet.forUpdate(owned.fields().union(merged.fields()), owned.apiVersion()));
      fields.remove(id);
      remaining--;
      String time = times.get(id);
      if (time == null) {
        times.remove(bucket);
      } else {
        times.put(bucket, time);
      }
    }
  }

  /// Encodes the entries: Apply managers before Update managers, the oldest first.
  ListValue encode() {
    List<Entry> entries = new ArrayList<>(fields.size());
    fields.forEach(
        (id, owned) -> entries.add(new Entry(id, owned, Optional.ofNullable(times.get(id)))));
    entries.sort(Entry.ORDER);
    return new ListValue(entries.stream().<Value>map(Entry::encode).toList());
  }

  private record Entry(ManagerId id, VersionedSet owned, Optional<String> time) {
    static final Comparator<Entry> ORDER =
        Comparator.comparing((Entry e) -> e.id().operation())
            .thenComparingLong(Entry::seconds)
            .thenComparing((Entry e) -> e.id().manager(), GoStrings::compare)
            .thenComparing((Entry e) -> e.owned().apiVersion(), GoStrings::compare)
            .thenComparing((Entry e) -> e.id().subresource(), GoStrings::compare);

    long seconds() {
      return time.map(ManagedFields::seconds).orElse(0L);
    }

    ObjectValue encode() {
      ObjectValue.Builder entry = ObjectValue.builder(7);
      put(entry, "manager", id.manager());
      put(entry, "operation", id.operation().word());
      put(entry, "apiVersion", owned.apiVersion());
      time.ifPresent(t -> entry.put("time", t));
      put(entry, "fieldsType", FIELDS_TYPE);
      entry.put("fieldsV1", owned.fieldsV1());
      put(entry, "subresource", id.subresource());
      return entry.build();
    }

    private static void put(ObjectValue.Builder entry, String name, String text) {
      if (!text.isEmpty()) {
        entry.put(name, text);
      }
    }
  }

  /// Returns the time of an entry in seconds; 0 if it cannot be parsed.
  static long seconds(String time) {
    try {
      return Instant.parse(time).getEpochSecond();
    } catch (DateTimeParseException unreadable) {
      return 0;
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
