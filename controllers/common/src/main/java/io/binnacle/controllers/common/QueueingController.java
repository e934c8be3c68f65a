package io.binnacle.controllers.common;

import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedController;
import java.util.List;

/// A controller that also queues keys outside of its triggers.
public abstract class QueueingController implements TypedController {
  protected final DeferredQueue queue = new DeferredQueue();

  /// Returns the keys to reconcile at startup, even if no object exists.
  protected List<ObjectKey> initialKeys() {
    return List.of();
  }

  @Override
  public final void setQueue(ReconcileQueue provided) {
    queue.connect(provided);
    initialKeys().forEach(queue::add);
  }
}
