package io.binnacle.controllers.common;

import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Records the keys that are added, and the delays of those that are added for later.
public record RecordingQueue(List<ObjectKey> added, List<Duration> delays)
    implements ReconcileQueue {
  public RecordingQueue() {
    this(new ArrayList<>(), new ArrayList<>());
  }

  @Override
  public void add(ObjectKey key) {
    added.add(key);
  }

  @Override
  public void addAfter(ObjectKey key, Duration delay) {
    delays.add(delay);
  }
}
