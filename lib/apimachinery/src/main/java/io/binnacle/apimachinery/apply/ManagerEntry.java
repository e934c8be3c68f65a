package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An entry of `metadata.managedFields`: what one manager owns.
///
/// @param apiVersion the API version in which the fields have these names
/// @param time when the manager last changed the object
/// @param encoded the fields as they were read, which saves encoding them again; null once they
///   have changed
/// @param source the entry as it was read, if that is what [#encode] would build; null once
///   anything has changed
record ManagerEntry(
    ManagerId id,
    String apiVersion,
    FieldSet fields,
    Optional<String> time,
    @Nullable ObjectValue encoded,
    @Nullable ObjectValue source) {
  private static final String FIELDS_TYPE = "FieldsV1";

  ManagerEntry(ManagerId id, String apiVersion, FieldSet fields, Optional<String> time) {
    this(id, apiVersion, fields, time, null, null);
  }

  /// @param position the index of the entry, for errors
  static ManagerEntry decode(Value value, int position) throws MalformedFieldsException {
    if (!(value instanceof ObjectValue entry)) {
      throw new MalformedFieldsException("an entry of managed fields must be an object");
    }
    if (!entry.hasTextAt("Apply", "operation") && !entry.hasTextAt("Update", "operation")) {
      throw new MalformedFieldsException("operation must be `Apply` or `Update`");
    }
    String apiVersion = entry.text("apiVersion").orElse("");
    if (apiVersion.isEmpty()) {
      throw new MalformedFieldsException("apiVersion must not be empty");
    }
    String type = entry.text("fieldsType").orElse("");
    if (!type.equals(FIELDS_TYPE)) {
      throw new MalformedFieldsException(
          (type.isEmpty() ? "missing fieldsType" : "invalid fieldsType \"" + type + "\"")
              + " in managed fields entry "
              + position);
    }
    Optional<ObjectValue> tree = entry.object("fieldsV1");
    ObjectValue encoded = tree.orElse(ObjectValue.empty());
    ManagerId id = ManagerId.of(entry);
    Optional<String> time = entry.text("time");
    boolean isComplete = tree.isPresent() && entry.size() == memberCount(id, time);
    return new ManagerEntry(
        id, apiVersion, FieldsV1.decode(encoded), time, encoded, isComplete ? entry : null);
  }

  /// Returns how many members [#encode] writes.
  private static int memberCount(ManagerId id, Optional<String> time) {
    return 4
        + (id.manager().isEmpty() ? 0 : 1)
        + (time.isEmpty() ? 0 : 1)
        + (id.subresource().isEmpty() ? 0 : 1);
  }

  ObjectValue encode() {
    if (source != null) {
      return source;
    }
    ObjectValue.Builder entry = ObjectValue.builder(memberCount(id, time));
    ManagerId.putUnlessEmpty(entry, "manager", id.manager());
    entry.put("operation", id.operation().word()).put("apiVersion", apiVersion);
    time.ifPresent(present -> entry.put("time", present));
    entry.put("fieldsType", FIELDS_TYPE);
    entry.put("fieldsV1", encoded == null ? FieldsV1.encode(fields) : encoded);
    ManagerId.putUnlessEmpty(entry, "subresource", id.subresource());
    return entry.build();
  }

  ManagerEntry with(FieldSet other) {
    return other.equals(fields) ? this : new ManagerEntry(id, apiVersion, other, time);
  }

  ManagerEntry at(Optional<String> otherTime) {
    return new ManagerEntry(
        id, apiVersion, fields, otherTime, encoded, otherTime.equals(time) ? source : null);
  }

  /// Compares by [#seconds]. Times as the server writes them are in the order of their texts.
  int compareTime(ManagerEntry other) {
    String mine = time.orElse("");
    String theirs = other.time.orElse("");
    return isWholeSecondsInUtc(mine) && isWholeSecondsInUtc(theirs)
        ? mine.compareTo(theirs)
        : Long.compare(seconds(), other.seconds());
  }

  private static boolean isWholeSecondsInUtc(String time) {
    return time.length() == "2006-01-02T15:04:05Z".length() && time.endsWith("Z");
  }

  /// Returns the time in seconds; 0 if there is none or it cannot be parsed.
  private long seconds() {
    try {
      return time.map(text -> Instant.parse(text).getEpochSecond()).orElse(0L);
    } catch (DateTimeParseException _) {
      return 0;
    }
  }
}
