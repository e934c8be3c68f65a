package io.binnacle.controllermanager;

import io.binnacle.kernel.registry.ObjectHandle;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The objects of an informer by the values that a function returns for them. One thread at a time
/// changes it; reads take no lock.
final class InformerIndex extends InformerListener implements Informer.Index {
  /// Administrators know the messages about informers under this name.
  private static final Logger LOG = LoggerFactory.getLogger(SharedInformer.class);

  private final Function<ObjectValue, ? extends Collection<String>> function;
  private final Map<String, ConcurrentNavigableMap<ObjectKey, ObjectHandle>> byValue =
      new ConcurrentHashMap<>();
  private final AtomicBoolean hasFailed = new AtomicBoolean();

  InformerIndex(Function<ObjectValue, ? extends Collection<String>> function) {
    this.function = function;
  }

  /// Returns the values of an object; none if they cannot be computed, so that an error of one
  /// controller does not stop the informer for all.
  private List<String> valuesOf(ObjectValue object) {
    try {
      return List.copyOf(function.apply(object));
    } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError defect) {
      LOG.atLevel(hasFailed.getAndSet(true) ? Level.DEBUG : Level.ERROR)
          .setCause(defect)
          .log("a controller's index function failed and omits an object; report it to its author");
      return List.of();
    }
  }

  @Override
  void receiveExisting(List<ParsedObject> objects) {
    for (ParsedObject object : objects) {
      put(object.handle(), Optional.empty(), object.value());
    }
  }

  /// @param before the value of the version that `object` replaces
  void put(ObjectHandle object, Optional<ObjectValue> before, ObjectValue after) {
    List<String> current = valuesOf(after);
    List<String> former = before.isPresent() ? valuesOf(before.get()) : List.of();
    if (!former.isEmpty() && !former.equals(current)) {
      Set<String> lost = new HashSet<>(former);
      current.forEach(lost::remove);
      remove(object.key(), lost);
    }
    for (String value : current) {
      byValue.computeIfAbsent(value, _ -> new ConcurrentSkipListMap<>()).put(object.key(), object);
    }
  }

  void remove(ObjectKey key, ObjectValue object) {
    remove(key, valuesOf(object));
  }

  private void remove(ObjectKey key, Collection<String> values) {
    for (String value : values) {
      byValue.computeIfPresent(
          value,
          (_, found) -> {
            found.remove(key);
            return found.isEmpty() ? null : found;
          });
    }
  }

  @Override
  public List<ObjectValue> get(String value) {
    ConcurrentNavigableMap<ObjectKey, ObjectHandle> found = byValue.get(value);
    if (found == null) {
      return List.of();
    }
    List<ObjectHandle> objects = List.copyOf(found.values());
    // Controllers keep what they look up, such as all pods of a ReplicaSet.
    ReconcileMemory.reserveToKeep(objects);
    return ObjectHandle.valuesOf(objects);
  }
}
