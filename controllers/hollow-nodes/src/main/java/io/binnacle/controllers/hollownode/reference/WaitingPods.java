package io.binnacle.controllers.hollownode.reference;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.model.ObjectKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The pods that cannot start until a ConfigMap or Secret changes. Other pods take no memory.
/// Thread-safe.
public final class WaitingPods {
  private final Map<ObjectKey, Set<Reference>> byPod = new HashMap<>();
  private final Map<Reference, Set<ObjectKey>> byObject = new HashMap<>();

  /// Sets the objects that a pod waits for.
  ///
  /// @return whether any is new. The caller must then check the pod again, since that object may
  ///   have changed before this call.
  public synchronized boolean set(ObjectKey pod, Set<Reference> references) {
    Set<Reference> before = byPod.getOrDefault(pod, Set.of());
    for (Reference reference : before) {
      byObject.computeIfPresent(
          reference, (_, pods) -> pods.remove(pod) && pods.isEmpty() ? null : pods);
    }
    references.forEach(each -> byObject.computeIfAbsent(each, _ -> new HashSet<>()).add(pod));
    byPod.compute(pod, (_, _) -> references.isEmpty() ? null : HashTables.setOf(references));
    return !before.containsAll(references);
  }

  public synchronized List<ObjectKey> waitingFor(Reference reference) {
    return List.copyOf(byObject.getOrDefault(reference, Set.of()));
  }
}
