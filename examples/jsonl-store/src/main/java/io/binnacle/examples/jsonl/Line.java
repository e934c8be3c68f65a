package io.binnacle.examples.jsonl;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// A line of the file. Keys and values are written as text if they are valid UTF-8, otherwise in
/// Base64.
sealed interface Line {

  /// The changes of one commit.
  record Commit(long revision, List<Change> changes) implements Line {}

  /// The first line of a rewritten file: the history before this revision has been removed.
  record Base(long revision, long lastLease) implements Line {}

  /// An entry that existed at the revision of the [Base] line.
  record BaseEntry(Entry entry) implements Line {}

  record Compaction(long revision) implements Line {}

  record LeaseGrant(long id, Duration ttl) implements Line {}

  record LeaseEnd(long id) implements Line {}

  record Quota(long bytes) implements Line {}

  default String text() {
    ObjectNode line = JsonMapper.shared().createObjectNode();
    switch (this) {
      case Commit(long revision, List<Change> changes) -> {
        ArrayNode array = line.put("revision", revision).putArray("changes");
        changes.forEach(change -> putChange(array.addObject(), change));
      }
      case Base(long revision, long lastLease) ->
          line.put("base", revision).put("lastLease", lastLease);
      case BaseEntry(Entry entry) -> putEntry(line.putObject("kept"), entry);
      case Compaction(long revision) -> line.put("compacted", revision);
      case LeaseGrant(long id, Duration ttl) ->
          line.put("granted", id).put("millis", ttl.toMillis());
      case LeaseEnd(long id) -> line.put("revoked", id);
      case Quota(long bytes) -> line.put("quota", bytes);
    }
    return line.toString();
  }

  /// Parses a line.
  ///
  /// @throws IllegalArgumentException when the line is malformed
  static Line of(String text) {
    try {
      return of(JsonMapper.shared().readTree(text));
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }

  private static Line of(JsonNode line) {
    String type = line.propertyNames().stream().findFirst().orElse("");
    return switch (type) {
      case "revision" ->
          new Commit(
              number(line, "revision"),
              line.path("changes").valueStream().map(Line::change).toList());
      case "base" -> new Base(number(line, "base"), number(line, "lastLease"));
      case "kept" -> new BaseEntry(entry(line.path("kept")));
      case "compacted" -> new Compaction(number(line, "compacted"));
      case "granted" ->
          new LeaseGrant(number(line, "granted"), Duration.ofMillis(number(line, "millis")));
      case "revoked" -> new LeaseEnd(number(line, "revoked"));
      case "quota" -> new Quota(number(line, "quota"));
      default -> throw new IllegalArgumentException("unknown line \"" + type + "\"");
    };
  }

  private static void putChange(ObjectNode json, Change change) {
    switch (change) {
      case Change.Put put -> {
        putBytes(json, "put", put.key());
        putBytes(json, "value", put.value());
        if (put.leaseId() != 0) {
          json.put("lease", put.leaseId());
        }
      }
      case Change.Delete delete -> putBytes(json, "delete", delete.key());
    }
  }

  private static Change change(JsonNode json) {
    if (json.has("delete") || json.has("delete64")) {
      return new Change.Delete(bytes(json, "delete"));
    }
    return new Change.Put(
        bytes(json, "put"), bytes(json, "value"), json.path("lease").longValue(0));
  }

  private static void putEntry(ObjectNode json, Entry entry) {
    putBytes(json, "key", entry.key());
    putBytes(json, "value", entry.value());
    json.put("created", entry.createRevision())
        .put("modified", entry.modRevision())
        .put("version", entry.version())
        .put("lease", entry.leaseId());
  }

  private static Entry entry(JsonNode json) {
    return new Entry(
        bytes(json, "key"),
        bytes(json, "value"),
        number(json, "created"),
        number(json, "modified"),
        number(json, "version"),
        number(json, "lease"));
  }

  private static void putBytes(ObjectNode json, String name, Bytes bytes) {
    String text = bytes.utf8();
    if (Bytes.utf8(text).equals(bytes)) {
      json.put(name, text);
    } else {
      json.put(name + "64", bytes.toArray());
    }
  }

  private static Bytes bytes(JsonNode json, String name) {
    return json.has(name + "64")
        ? Bytes.wrap(json.path(name + "64").binaryValue())
        : Bytes.utf8(json.required(name).stringValue());
  }

  private static long number(JsonNode json, String name) {
    return json.required(name).longValue();
  }
}
