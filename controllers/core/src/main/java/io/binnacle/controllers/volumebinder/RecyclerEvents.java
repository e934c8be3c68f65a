package io.binnacle.controllers.volumebinder;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.Event;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Repeats the Events of recycler pods on their volumes, where users look for them. They are polled
/// from the server's cache, since an informer would receive all Events of the cluster. Thread-safe
/// across volumes.
final class RecyclerEvents {
  static final Duration POLL_PERIOD = Duration.ofSeconds(5);

  private final ObjectReader cache;

  /// The UIDs of the Events that have been repeated, by volume.
  private final Map<ObjectKey, Set<String>> repeated = new ConcurrentHashMap<>();

  RecyclerEvents(ObjectReader cache) {
    this.cache = cache;
  }

  void repeatNew(Pod pod, PersistentVolume volume, StorageWrites writes) throws SpiException {
    List<Event> events =
        cache.list(Event.TYPE.resource(), pod.namespace()).stream()
            .map(Event::of)
            .filter(event -> event.involvedObject().uid().equals(pod.uid()))
            .toList();
    Set<String> earlier = repeated.getOrDefault(volume.key(), Set.of());
    for (Event event : events) {
      if (!earlier.contains(event.uid())) {
        EventType type = event.type().equals("Warning") ? EventType.WARNING : EventType.NORMAL;
        writes.event(volume, type, "RecyclerPod", "Recycler pod: " + event.message());
      }
    }
    repeated.put(volume.key(), events.stream().map(Event::uid).collect(HashTables.toSet()));
  }

  void forget(ObjectKey volume) {
    repeated.remove(volume);
  }
}
