package io.binnacle.controllermanager;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.controller.ActionEvent;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Writes the Events of controllers and other extensions in the background. Thread-safe.
public final class EventRecorder {
  /// Several writers work in parallel, so that the store can write several Events to disk together.
  private static final int WRITERS = 8;

  /// A message can quote an error, which can quote a whole object.
  private static final int MAX_MESSAGE_LENGTH = 16 << 10;

  private final List<EventWriter> writers;

  /// Something that happened to an object.
  ///
  /// @param fieldPath the part of the object; empty for all of it
  public record Occurrence(
      ObjectValue regarding, String fieldPath, EventType type, String reason, String message) {}

  /// @param server identifies this server in Events
  public EventRecorder(ServerTime time, String server) {
    Set<String> refusedComponents = ConcurrentHashMap.newKeySet();
    this.writers =
        Stream.generate(() -> new EventWriter(time, server, refusedComponents))
            .limit(WRITERS)
            .toList();
  }

  /// Queues an Event; drops it if the queue is full.
  ///
  /// @param component the name of the controller
  public void record(ControllerClient client, String component, Occurrence occurrence) {
    Occurrence queued =
        new Occurrence(
            identity(occurrence.regarding()),
            occurrence.fieldPath(),
            occurrence.type(),
            occurrence.reason(),
            shortened(occurrence.message()));
    writerOf(occurrence.regarding()).add(client, component, queued);
  }

  /// Queues an Event of the `events.k8s.io` API; drops it if the queue is full.
  public void record(ControllerClient client, ActionEvent event) {
    ActionEvent queued =
        new ActionEvent(
            identity(event.regarding()),
            event.related().map(EventRecorder::identity),
            event.type(),
            event.reason(),
            event.action(),
            event.note(),
            event.reportingController());
    writerOf(event.regarding()).add(client, queued);
  }

  private static String shortened(String message) {
    return message.codePointCount(0, message.length()) <= MAX_MESSAGE_LENGTH
        ? message
        : message.substring(0, message.offsetByCodePoints(0, MAX_MESSAGE_LENGTH));
  }

  /// Thousands of Events can wait, so they keep only what identifies their objects.
  private static ObjectValue identity(ObjectValue object) {
    ObjectValue.Builder metadata = ObjectValue.builder();
    for (String field : List.of("namespace", "name", "uid", "resourceVersion")) {
      object.at("metadata", field).ifPresent(value -> metadata.put(field, value));
    }
    ObjectValue.Builder identity = ObjectValue.builder().put("metadata", metadata.build());
    for (String field : List.of("kind", "apiVersion")) {
      object.get(field).ifPresent(value -> identity.put(field, value));
    }
    return identity.build();
  }

  /// All Events of an object have one writer, which counts repetitions.
  private EventWriter writerOf(ObjectValue regarding) {
    int hash = regarding.text("metadata", "uid").orElse("").hashCode();
    return writers.get(Math.floorMod(hash, WRITERS));
  }

  /// Drops the Events that are not written yet, and waits for the writes in progress.
  public void stop(Duration timeout) throws InterruptedException {
    writers.forEach(EventWriter::close);
    for (EventWriter writer : writers) {
      writer.awaitEnd(timeout);
    }
  }
}
