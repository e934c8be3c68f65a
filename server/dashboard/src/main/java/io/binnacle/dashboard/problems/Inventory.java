package io.binnacle.dashboard.problems;

import io.binnacle.dashboard.objects.KindFacts;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.model.ObjectKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The objects that a user may list, and how they relate to each other.
final class Inventory {
  static final String PODS = "pods";
  static final String NODES = "nodes";
  static final String NAMESPACES = "namespaces";
  static final String SERVICES = "services";
  static final String CLAIMS = "persistentvolumeclaims";
  static final String EVENTS = "events";
  static final String STORAGE_CLASSES = "storageclasses.storage.k8s.io";

  /// Owner references can form cycles.
  private static final int MAX_OWNER_DEPTH = 8;

  private static final int BYTES_PER_INDEX_ENTRY = 96;

  private final Map<String, List<ObjectSummary>> byResource;
  private final Map<String, ObjectSummary> owners = new HashMap<>();
  private final Map<String, Map<ObjectKey, ObjectSummary>> byKey = new HashMap<>();

  // By subject.
  private final Map<String, KindFacts.Event> lastEvents = new HashMap<>();
  private final Map<String, KindFacts.Event> lastWarnings = new HashMap<>();

  /// @param byResource the objects of each resource that the user may list
  Inventory(Map<String, List<ObjectSummary>> byResource) {
    this.byResource = byResource;
    byResource.forEach(
        (resource, objects) -> {
          // Pods are too many to index, and rarely own anything.
          if (!resource.equals(PODS)) {
            RequestMemory.current().reserve((long) BYTES_PER_INDEX_ENTRY * objects.size());
            objects.forEach(object -> index(resource, object));
          }
        });
  }

  private void index(String resource, ObjectSummary object) {
    switch (resource) {
      case NODES, NAMESPACES, STORAGE_CLASSES ->
          byKey.computeIfAbsent(resource, _ -> new HashMap<>()).put(object.key(), object);
      case SERVICES, CLAIMS -> {
        byKey.computeIfAbsent(resource, _ -> new HashMap<>()).put(object.key(), object);
        owners.put(object.uid(), object);
      }
      case EVENTS -> {
        if (object.facts() instanceof KindFacts.Event event) {
          String subject = subject(object.key().namespace(), event.subject());
          lastEvents.merge(subject, event, Inventory::later);
          if (event.isWarning()) {
            lastWarnings.merge(subject, event, Inventory::later);
          }
        }
      }
      default -> owners.put(object.uid(), object);
    }
  }

  private static KindFacts.Event later(KindFacts.Event first, KindFacts.Event second) {
    return second.time().isBefore(first.time()) ? first : second;
  }

  Map<String, List<ObjectSummary>> byResource() {
    return byResource;
  }

  boolean mayList(String resource) {
    return byResource.containsKey(resource);
  }

  List<ObjectSummary> list(String resource) {
    return byResource.getOrDefault(resource, List.of());
  }

  /// Finds a Node, Namespace or StorageClass.
  Optional<ObjectSummary> find(String resource, String name) {
    return find(resource, new ObjectKey("", name));
  }

  Optional<ObjectSummary> findService(String namespace, String name) {
    return find(SERVICES, new ObjectKey(namespace, name));
  }

  Optional<ObjectSummary> findClaim(String namespace, String name) {
    return find(CLAIMS, new ObjectKey(namespace, name));
  }

  private Optional<ObjectSummary> find(String resource, ObjectKey key) {
    return Optional.ofNullable(byKey.getOrDefault(resource, Map.of()).get(key));
  }

  /// Nodes and Namespaces do not count as owners, since they are not why a dependent exists.
  Optional<ObjectSummary> ownerOf(ObjectSummary object) {
    if (object.owners().isEmpty()) {
      return Optional.empty();
    }
    return Optional.ofNullable(owners.get(object.owners().getFirst().uid()))
        .filter(
            owner ->
                !owner.resource().namespaced()
                    || owner.key().namespace().equals(object.key().namespace()));
  }

  /// Returns the object's owner, that owner's owner, and so on.
  List<ObjectSummary> ownersOf(ObjectSummary object) {
    List<ObjectSummary> chain = new ArrayList<>();
    Optional<ObjectSummary> owner = ownerOf(object);
    while (owner.isPresent()
        && chain.size() < MAX_OWNER_DEPTH
        && !owner.get().uid().equals(object.uid())) {
      chain.add(owner.get());
      owner = ownerOf(owner.get());
    }
    return chain;
  }

  Optional<KindFacts.Event> lastEvent(ObjectSummary object) {
    return Optional.ofNullable(lastEvents.get(subject(object.key().namespace(), object.uid())));
  }

  Optional<KindFacts.Event> lastWarning(ObjectSummary object) {
    return Optional.ofNullable(lastWarnings.get(subject(object.key().namespace(), object.uid())));
  }

  /// Includes the namespace, since an Event can claim to be about an object in another one.
  private static String subject(String namespace, String uid) {
    return namespace + "/" + uid;
  }
}
