package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.KubeletEvents.Event;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Records the Events of the pods of all hollow nodes. Drops those above a rate, so that Events do
/// not multiply the writes of a large simulation. Warnings have a limit of their own. Thread-safe.
final class PodEventRecorder {
  static final int BURST = 500;

  /// The time after which one more Event of a type can be recorded.
  static final Duration INTERVAL = Duration.ofMillis(100);

  /// Events expire after an hour, but a pod that still waits must still show why.
  private static final Duration REPEAT_AFTER = Duration.ofMinutes(30);

  /// Has only the pods that wait or terminate.
  private final Map<ObjectKey, Report> reports = new ConcurrentHashMap<>();

  /// When the whole burst of each type is available again. Guarded by this.
  private final Map<EventType, Instant> refilled = new EnumMap<>(EventType.class);

  /// @param hash identifies the pod and its lasting Events, without keeping their messages
  private record Report(int hash, Instant repeat) {}

  /// Records the changes of the pod, and the lasting Events unless they were recorded recently.
  ///
  /// @return when to call again, to repeat the lasting Events
  Optional<Instant> record(KubeletEvents events, Instant now, Consumer<Event> writer) {
    Pod pod = events.after();
    List<Event> changes = events.changes();
    List<Event> lasting = events.lasting();
    ObjectKey key = pod.key();
    write(changes, now, writer);
    if (lasting.isEmpty()) {
      forget(key);
      return Optional.empty();
    }
    int hash = List.of(pod.uid(), lasting).hashCode();
    Report last = reports.get(key);
    if (last == null || last.hash() != hash || !last.repeat().isAfter(now) || !changes.isEmpty()) {
      write(lasting, now, writer);
      last = new Report(hash, now.plus(REPEAT_AFTER));
      reports.put(key, last);
    }
    return Optional.of(last.repeat());
  }

  void forget(ObjectKey pod) {
    reports.remove(pod);
  }

  /// Writes all Events of a type or none, so that no pod shows `Created` without `Started`.
  void write(List<Event> events, Instant now, Consumer<Event> writer) {
    for (EventType type : EventType.values()) {
      List<Event> ofType = events.stream().filter(event -> event.type() == type).toList();
      if (!ofType.isEmpty() && take(type, ofType.size(), now)) {
        ofType.forEach(writer);
      }
    }
  }

  private synchronized boolean take(EventType type, int count, Instant now) {
    Instant before = refilled.getOrDefault(type, now);
    Instant after = (before.isAfter(now) ? before : now).plus(INTERVAL.multipliedBy(count));
    boolean isAllowed = !after.isAfter(now.plus(INTERVAL.multipliedBy(BURST)));
    if (isAllowed) {
      refilled.put(type, after);
    }
    return isAllowed;
  }
}
