package io.binnacle.controllermanager;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.apimachinery.schema.Times;
import io.binnacle.spi.controller.ActionEvent;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// Writes `events.k8s.io` Events like client-go's `EventBroadcaster`: repetitions become the
/// `series` of the first Event. Confined to the thread of one [EventWriter].
final class EventSeriesWriter {
  private static final GroupVersionResource EVENTS =
      new GroupVersionResource("events.k8s.io", "v1", "events");

  /// A series ends after this time without a repetition.
  private static final Duration SERIES_TIMEOUT = Duration.ofMinutes(6);

  /// After the first repetition, a series is updated at most this often.
  private static final Duration UPDATE_INTERVAL = Duration.ofMinutes(1);

  private static final int MAX_REMEMBERED = 4096;
  private static final int MAX_NOTE_BYTES = 1024;
  private static final int MAX_INSTANCE_LENGTH = 128;
  private static final String ELLIPSIS = " ...";

  private final String server;
  private final EventNames names;
  private final Map<ActionEvent, Series> recent = new LruMap<>(MAX_REMEMBERED);

  private record Series(ObjectKey key, int count, Instant observed, Instant written) {}

  /// @param server identifies this server in `reportingInstance`
  EventSeriesWriter(String server, EventNames names) {
    this.server = server;
    this.names = names;
  }

  void write(ControllerClient client, ActionEvent event, Instant time) throws ApiFailure {
    ActionEvent identity = identityOf(event);
    Series before = recent.get(identity);
    if (before != null && !time.isAfter(before.observed().plus(SERIES_TIMEOUT))) {
      int count = before.count() + 1;
      boolean isDue = count == 2 || !time.isBefore(before.written().plus(UPDATE_INTERVAL));
      Series after = new Series(before.key(), count, time, isDue ? time : before.written());
      if (!isDue || update(client, after)) {
        recent.put(identity, after);
        return;
      }
    }
    ObjectKey key =
        new ObjectKey(
            event
                .regarding()
                .text("metadata", "namespace")
                .filter(namespace -> !namespace.isEmpty())
                .orElse("default"),
            names.next(event.regarding().text("metadata", "name").orElse(""), time));
    client.create(EVENTS, key.namespace(), objectOf(event, key, time));
    recent.put(identity, new Series(key, 1, time, time));
  }

  /// Returns what repetitions have in common. Unlike in client-go, that includes the note, which
  /// would otherwise be lost, and not the objects' versions, which change with every status.
  private static ActionEvent identityOf(ActionEvent event) {
    return new ActionEvent(
        reference(event.regarding()).without("resourceVersion"),
        event.related().map(related -> reference(related).without("resourceVersion")),
        event.type(),
        event.reason(),
        event.action(),
        truncated(event.note()),
        event.reportingController());
  }

  /// @return false if the Event no longer exists
  private static boolean update(ControllerClient client, Series series) throws ApiFailure {
    ObjectValue value =
        ObjectValue.builder()
            .put("count", series.count())
            .put("lastObservedTime", Times.microTime(series.observed()))
            .build();
    return patch(client, EVENTS, series.key(), ObjectValue.of("series", value));
  }

  /// Patches an Event of either API, and returns false if it no longer exists.
  static boolean patch(
      ControllerClient client, GroupVersionResource api, ObjectKey key, ObjectValue change)
      throws ApiFailure {
    try {
      client.patch(api, key, "", Patch.strategicMerge(change));
      return true;
    } catch (ApiFailure e) {
      if (e.status().code() == 404) {
        return false;
      }
      throw e;
    }
  }

  private ObjectValue objectOf(ActionEvent event, ObjectKey key, Instant time) {
    String instance = event.reportingController() + "-" + server;
    ObjectValue.Builder object =
        ObjectValue.builder()
            .put("kind", "Event")
            .put("apiVersion", "events.k8s.io/v1")
            .put("metadata", ObjectValue.of("name", Value.of(key.name())))
            .put("eventTime", Times.microTime(time))
            .put("reportingController", event.reportingController())
            .put(
                "reportingInstance",
                instance.substring(0, Math.min(instance.length(), MAX_INSTANCE_LENGTH)))
            .put("action", event.action())
            .put("reason", event.reason())
            .put("regarding", reference(event.regarding()))
            .put("note", truncated(event.note()))
            .put("type", event.type().text());
    event.related().ifPresent(related -> object.put("related", reference(related)));
    return object.build();
  }

  static ObjectValue reference(ObjectValue object) {
    ObjectValue.Builder reference = ObjectValue.builder();
    for (String field : List.of("kind", "apiVersion")) {
      object.text(field).ifPresent(text -> reference.put(field, text));
    }
    for (String field : List.of("namespace", "name", "uid", "resourceVersion")) {
      object.text("metadata", field).ifPresent(text -> reference.put(field, text));
    }
    return reference.build();
  }

  /// Shortens a note to the number of bytes that the API accepts, between two characters.
  private static String truncated(String note) {
    byte[] bytes = note.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= MAX_NOTE_BYTES) {
      return note;
    }
    int end = MAX_NOTE_BYTES - ELLIPSIS.length();
    while ((bytes[end] & 0xC0) == 0x80) { // A continuation byte of UTF-8.
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8) + ELLIPSIS;
  }
}
