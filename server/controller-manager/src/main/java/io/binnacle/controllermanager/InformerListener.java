package io.binnacle.controllermanager;

import io.binnacle.kernel.registry.ObjectHandle;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// An index or a subscription of a [SharedInformer]. It first receives the existing objects in an
/// [InformerReplay], and then their changes.
abstract sealed class InformerListener permits InformerIndex, TriggerSubscription {
  private final CompletableFuture<Void> admitted = new CompletableFuture<>();

  /// @param isRecent whether the object has changed so recently that it probably needs work
  record ParsedObject(ObjectHandle handle, ObjectValue value, boolean isRecent) {}

  /// Receives some of the existing objects.
  abstract void receiveExisting(List<ParsedObject> objects);

  /// The outcome of the pass that includes this listener.
  final CompletableFuture<Void> admitted() {
    return admitted;
  }
}
