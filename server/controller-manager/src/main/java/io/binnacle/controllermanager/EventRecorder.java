package io.binnacle.controllermanager;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.controller.ActionEvent;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.stream.Stream;

/// Writes the Events of controllers in the background. Thread-safe.
final class EventRecorder {
  /// Several writers work in parallel, so that the store can write several Events to disk together.
  private static final int WRITERS = 8;

  private final List<EventWriter> writers;

  /// Something that happened to an object.
  record Occurrence(ObjectValue regarding, EventType type, String reason, String message) {}

  /// @param server identifies this server in Events
  EventRecorder(ServerTime time, String server) {
    this.writers = Stream.generate(() -> new EventWriter(time, server)).limit(WRITERS).toList();
  }

  /// Queues an Event; drops it if the queue is full.
  ///
  /// @param component the name of the controller
  void record(ControllerClient client, String component, Occurrence occurrence) {
    writerOf(occurrence.regarding()).add(client, component, occurrence);
  }

  /// Queues an Event of the `events.k8s.io` API; drops it if the queue is full.
  void record(ControllerClient client, ActionEvent event) {
    writerOf(event.regarding()).add(client, event);
  }

  /// All Events of an object have one writer, which counts repetitions.
  private EventWriter writerOf(ObjectValue regarding) {
    int hash = regarding.text("metadata", "uid").orElse("").hashCode();
    return writers.get(Math.floorMod(hash, WRITERS));
  }

  /// Returns the writers, each of which needs a thread of its own.
  List<EventWriter> writers() {
    return writers;
  }
}
