package io.binnacle.authz.node;

import io.binnacle.authz.cache.ObjectMirror;
import io.binnacle.authz.node.RelatedObject.Kind;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// An index of the objects that are related to each node: those that its pods use, the volumes that
/// are bound to their claims, and the objects whose `spec.nodeName` names it. The time of a lookup
/// does not depend on the number of pods. Thread-safe.
final class NodeRelations {
  /// The number of pods and other objects that use an object, by node.
  private final Map<RelatedObject, Map<String, Integer>> useCounts = new ConcurrentHashMap<>();

  private final Map<String, VolumeReferences> volumes = new ConcurrentHashMap<>();

  /// The names of the volumes that need a Secret.
  private final Map<RelatedObject, Set<String>> volumesOfSecrets = new ConcurrentHashMap<>();

  /// The node of each object that has a `spec.nodeName`, with the objects that it uses.
  private final Map<RelatedObject, Usage> usages = new HashMap<>();

  private record Usage(String node, Set<RelatedObject> objects) {}

  /// Returns an observer of objects that belong to the node in their `spec.nodeName`.
  ObjectMirror mirrorOf(Kind kind) {
    return new ObjectMirror(
        (key, object) -> {
          RelatedObject self = new RelatedObject(kind, key.namespace(), key.name());
          Set<RelatedObject> used = kind == Kind.POD ? PodReferences.of(object) : Set.of(self);
          put(self, object.text("spec", "nodeName").orElse(""), used);
        },
        key -> put(new RelatedObject(kind, key.namespace(), key.name()), "", Set.of()));
  }

  ObjectMirror mirrorOfVolumes() {
    return new ObjectMirror(
        (key, volume) -> putVolume(key.name(), volume), key -> removeVolume(key.name()));
  }

  /// Sets the node of an object that has a `spec.nodeName`, and the objects that it uses.
  ///
  /// @param node empty for none
  private synchronized void put(RelatedObject consumer, String node, Set<RelatedObject> objects) {
    Usage usage = new Usage(node, objects);
    if (usage.equals(usages.get(consumer))) {
      return;
    }
    Optional<Usage> before = Optional.ofNullable(usages.remove(consumer));
    if (!node.isEmpty()) {
      usages.put(consumer, usage);
      // New uses are added before old ones are removed, so that an object that stays in use is
      // related to the node all the time.
      objects.forEach(object -> count(object, node, 1));
    }
    before.ifPresent(old -> old.objects().forEach(object -> count(object, old.node(), -1)));
  }

  private void count(RelatedObject object, String node, int change) {
    useCounts.compute(
        object,
        (_, nodes) -> {
          Map<String, Integer> counts = nodes == null ? new ConcurrentHashMap<>() : nodes;
          counts.merge(node, change, (a, b) -> a + b == 0 ? null : a + b);
          return counts.isEmpty() ? null : counts;
        });
  }

  private synchronized void putVolume(String name, ObjectValue volume) {
    removeVolume(name);
    VolumeReferences.of(volume)
        .ifPresent(
            references -> {
              volumes.put(name, references);
              for (RelatedObject secret : references.secrets()) {
                volumesOfSecrets
                    .computeIfAbsent(secret, _ -> ConcurrentHashMap.newKeySet())
                    .add(name);
              }
            });
  }

  private synchronized void removeVolume(String name) {
    VolumeReferences before = volumes.remove(name);
    if (before == null) {
      return;
    }
    for (RelatedObject secret : before.secrets()) {
      volumesOfSecrets.computeIfPresent(
          secret,
          (_, names) -> {
            names.remove(name);
            return names.isEmpty() ? null : names;
          });
    }
  }

  /// Whether an object is related to a node.
  boolean contains(RelatedObject object, String node) {
    if (object.kind() == Kind.VOLUME) {
      VolumeReferences volume = volumes.get(object.name());
      return volume != null && isUsed(volume.claim(), node);
    }
    return isUsed(object, node)
        || volumesOfSecrets.getOrDefault(object, Set.of()).stream()
            .anyMatch(name -> contains(new RelatedObject(Kind.VOLUME, "", name), node));
  }

  private boolean isUsed(RelatedObject object, String node) {
    return useCounts.getOrDefault(object, Map.of()).containsKey(node);
  }
}
