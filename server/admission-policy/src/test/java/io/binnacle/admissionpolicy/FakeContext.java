package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.FakePluginContext;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Gives plugins objects from a map, and reports changes on the thread that makes them.
final class FakeContext implements FakePluginContext, ObjectReader {
  private final Map<GroupVersionResource, Map<ObjectKey, ObjectValue>> objects = new HashMap<>();
  private final Map<GroupVersionResource, List<Observer>> observers = new HashMap<>();

  KubernetesFeatures features = KubernetesRelease.DEFAULT.defaults();

  @Override
  public KubernetesFeatures kubernetesFeatures() {
    return features;
  }

  void put(GroupVersionResource resource, ObjectValue object) {
    ObjectKey key =
        new ObjectKey(
            object.text("metadata", "namespace").orElse(""),
            object.text("metadata", "name").orElseThrow());
    of(resource).put(key, object);
    observers.getOrDefault(resource, List.of()).forEach(known -> known.changed(key, object));
  }

  void remove(GroupVersionResource resource, ObjectKey key) {
    of(resource).remove(key);
    observers.getOrDefault(resource, List.of()).forEach(known -> known.removed(key));
  }

  /// Reads all objects again, as after a lost connection to the store.
  void restart(GroupVersionResource resource) {
    for (Observer observer : observers.getOrDefault(resource, List.of())) {
      observer.restarted();
      of(resource).forEach(observer::changed);
      observer.synced();
    }
  }

  /// Forgets an object without telling observers, as if it was deleted while they were cut off.
  void lose(GroupVersionResource resource, ObjectKey key) {
    of(resource).remove(key);
  }

  private Map<ObjectKey, ObjectValue> of(GroupVersionResource resource) {
    return objects.computeIfAbsent(resource, _ -> new TreeMap<>());
  }

  @Override
  public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
    return Optional.ofNullable(of(resource).get(key));
  }

  @Override
  public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
    return of(resource).entrySet().stream()
        .filter(entry -> namespace.isEmpty() || entry.getKey().namespace().equals(namespace))
        .map(Map.Entry::getValue)
        .toList();
  }

  @Override
  public Following followBeforeResponse(GroupVersionResource resource, Observer observer) {
    return follow(resource, observer);
  }

  @Override
  public Following follow(GroupVersionResource resource, Observer observer) {
    observers.computeIfAbsent(resource, _ -> new ArrayList<>()).add(observer);
    of(resource).forEach(observer::changed);
    observer.synced();
    return new Following() {
      @Override
      public boolean synced() {
        return true;
      }

      @Override
      public void close() {
        observers.getOrDefault(resource, List.of()).remove(observer);
      }
    };
  }

  @Override
  public ObjectReader objects() {
    return this;
  }

  @Override
  public Authorizer authorizer() {
    return _ -> Decision.noOpinion();
  }
}
