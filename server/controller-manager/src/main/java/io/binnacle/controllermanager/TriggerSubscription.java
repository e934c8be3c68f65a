package io.binnacle.controllermanager;

import io.binnacle.kernel.plugin.PluginFailureLog;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Passes the keys that a trigger selects on to the queue of its controller, a batch at a time.
/// Used by one thread at a time, except for [#close].
final class TriggerSubscription extends InformerListener {
  /// Administrators know the messages about informers under this name.
  private static final Logger LOG = LoggerFactory.getLogger(SharedInformer.class);

  private final Trigger.Keys trigger;
  private final WorkQueue queue;

  /// The keys of the current batch. Replaced for each batch, so that a large one is not kept.
  private List<ObjectKey> keys = new ArrayList<>();

  private volatile boolean isClosed;

  TriggerSubscription(Trigger.Keys trigger, WorkQueue queue) {
    this.trigger = trigger;
    this.queue = queue;
  }

  WorkQueue queue() {
    return queue;
  }

  @Override
  void receiveExisting(List<ParsedObject> objects) {
    for (ParsedObject object : objects) {
      if (object.isRecent()) {
        queue.addToBacklog(takeKeys());
      }
      changed(Optional.empty(), Optional.of(object.value()));
      if (object.isRecent()) {
        flush();
      }
    }
    queue.addToBacklog(takeKeys());
  }

  /// Collects the keys for a change, until [#flush].
  void changed(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    if (isClosed) {
      return;
    }
    try {
      for (ObjectKey key : trigger.of(before, after)) {
        keys.add(Objects.requireNonNull(key));
      }
    } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError defect) {
      LOG.atLevel(PluginFailureLog.hasReported(defect) ? Level.DEBUG : Level.ERROR)
          .setCause(defect)
          .log("a controller's trigger failed and misses a change; report it to its author");
    }
  }

  /// Queues the keys of the changes since the last call.
  void flush() {
    if (!keys.isEmpty()) {
      queue.addAll(takeKeys());
    }
  }

  private List<ObjectKey> takeKeys() {
    List<ObjectKey> taken = keys;
    keys = new ArrayList<>();
    return taken;
  }

  /// Stops calling the trigger, also in the middle of a pass.
  void close() {
    isClosed = true;
  }

  boolean isClosed() {
    return isClosed;
  }
}
