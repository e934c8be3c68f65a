package io.binnacle.controllers.garbagecollector;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.KindNames;
import io.binnacle.spi.model.ObjectKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The objects of the cluster and which of them own others, as the server has reported them. Each
/// change queues the objects that may have become garbage or whose deletion may continue.
/// Thread-safe.
final class OwnerGraph {
  private final Map<String, Map<ObjectKey, GraphNode>> byKind = new HashMap<>();

  /// The keys of [#byKind] by their lowercase spelling.
  private final Map<String, String> lowercaseKinds = new HashMap<>();

  /// The objects with an owner, by its uid. The owner need not exist.
  private final Map<String, Set<GraphNode>> dependents = new HashMap<>();

  /// The objects that wait for the deletion of their dependents, by uid.
  private final Map<String, GraphNode> deletingDependents = new HashMap<>();

  /// The uids in [#dependents] whose objects have left the graph, and need not be searched for.
  private final Set<String> removedOwners = new HashSet<>();

  /// The dependents that started to block an owner during its foreground deletion, by its uid.
  private final Map<String, List<GraphNode>> lateDependents = new HashMap<>();

  private final Consumer<GraphNode> queue;
  private final Predicate<GraphNode> isUndecided;

  /// @param queue receives the objects to check; must not block
  /// @param isUndecided whether the last check of an object could not look up one of its owners
  OwnerGraph(Consumer<GraphNode> queue, Predicate<GraphNode> isUndecided) {
    this.queue = queue;
    this.isUndecided = isUndecided;
  }

  /// Adds an object or replaces its former state.
  synchronized void put(GraphNode reported) {
    Map<ObjectKey, GraphNode> objects =
        byKind.computeIfAbsent(reported.kind().name(), this::addKind);
    GraphNode before = objects.get(reported.key());
    if (before != null && before.updateVersion(reported)) {
      return;
    }
    GraphNode node = sharingOwners(reported);
    if (before != null && !before.uid().equals(node.uid())) {
      removeNode(before);
      before = null;
    }
    objects.put(node.key(), node);
    removedOwners.remove(node.uid());
    if (before != null) {
      unlink(before);
    }
    for (OwnerRef owner : node.owners()) {
      dependents.computeIfAbsent(owner.uid(), _ -> LinkedHashSet.newLinkedHashSet(1)).add(node);
    }
    if (node.deletion() == Deletion.DELETES_DEPENDENTS) {
      deletingDependents.put(node.uid(), node);
    } else {
      lateDependents.remove(node.uid());
    }
    if (before != null) {
      queueUnblockedOwners(before, node);
    }
    checkNewOwners(Optional.ofNullable(before), node);
    if (before == null || before.deletion() != node.deletion()) {
      queueStartedDeletion(node);
    }
  }

  /// The pods of a workload have equal owner references, which take more memory than a node.
  private GraphNode sharingOwners(GraphNode node) {
    Set<GraphNode> siblings =
        node.owners().isEmpty() ? null : dependents.get(node.owners().getFirst().uid());
    return siblings == null ? node : node.sharingOwnersWith(siblings.iterator().next());
  }

  private Map<ObjectKey, GraphNode> addKind(String kind) {
    lowercaseKinds.put(KindNames.lowercase(kind), kind);
    return new HashMap<>();
  }

  /// Returns the kind and the group of an owner, in the spelling of its objects if there were any.
  synchronized String kindOf(OwnerRef reference) {
    String written = reference.kind().qualifiedKind();
    return byKind.containsKey(written) ? written : lowercaseKinds.getOrDefault(written, written);
  }

  private void unlink(GraphNode node) {
    deletingDependents.remove(node.uid());
    for (OwnerRef owner : node.owners()) {
      Set<GraphNode> others = dependents.get(owner.uid());
      if (others != null) {
        others.remove(node);
        if (others.isEmpty()) {
          dependents.remove(owner.uid());
          removedOwners.remove(owner.uid());
        }
      }
    }
  }

  private void queueUnblockedOwners(GraphNode before, GraphNode after) {
    for (OwnerRef owner : before.owners()) {
      GraphNode waiting = deletingDependents.get(owner.uid());
      if (waiting != null && owner.blocksDeletion() && !after.blocksDeletionOf(owner.uid())) {
        queue.accept(waiting);
      }
    }
  }

  /// As in Kubernetes, an owner is identified by its uid: a changed name or kind causes no check.
  /// Nor does a new owner that is being deleted, unless the reference spells its type differently.
  private void checkNewOwners(Optional<GraphNode> before, GraphNode node) {
    boolean needsCheck = before.filter(isUndecided).isPresent();
    Map<String, OwnerRef> earlierOwners =
        HashTables.firstBy(before.map(GraphNode::owners).orElse(List.of()), OwnerRef::uid);
    for (OwnerRef owner : node.owners()) {
      String uid = owner.uid();
      if (!earlierOwners.containsKey(uid)) {
        needsCheck |=
            ownerOf(node, owner)
                .filter(found -> found.kind().type().equals(owner.kind()))
                .isEmpty();
      }
      if (owner.blocksDeletion()
          && deletingDependents.containsKey(uid)
          && before.filter(earlier -> earlier.blocksDeletionOf(uid)).isEmpty()) {
        lateDependents.computeIfAbsent(uid, _ -> new ArrayList<>()).add(node);
      }
    }
    if (needsCheck) {
      queue.accept(node);
    }
  }

  private void queueStartedDeletion(GraphNode node) {
    switch (node.deletion()) {
      case ORPHANS_DEPENDENTS -> queue.accept(node);
      case DELETES_DEPENDENTS -> {
        queue.accept(node);
        dependentsOf(node.uid()).forEach(queue);
      }
      case NONE, IN_BACKGROUND -> {}
    }
  }

  /// Queues the dependents that have started to block an owner since its deletion began.
  synchronized void queueLateDependents(String uid) {
    Optional.ofNullable(lateDependents.remove(uid)).ifPresent(late -> late.forEach(queue));
  }

  synchronized void remove(String kind, ObjectKey key) {
    find(kind, key).ifPresent(this::removeNode);
  }

  private void removeNode(GraphNode node) {
    byKind.getOrDefault(node.kind().name(), Map.of()).remove(node.key());
    unlink(node);
    lateDependents.remove(node.uid());
    if (hasDependents(node.uid())) {
      removedOwners.add(node.uid());
    }
    dependentsOf(node.uid()).forEach(queue);
    for (OwnerRef owner : node.owners()) {
      GraphNode waiting = deletingDependents.get(owner.uid());
      if (waiting != null) {
        queue.accept(waiting);
      }
    }
  }

  /// Removes all objects of a kind except the existing ones.
  synchronized void retain(String kind, Set<ObjectKey> existing) {
    List.copyOf(byKind.getOrDefault(kind, Map.of()).values()).stream()
        .filter(node -> !existing.contains(node.key()))
        .forEach(this::removeNode);
  }

  /// @param kind the kind and its group, e.g. `Deployment.apps`
  synchronized Optional<GraphNode> find(String kind, ObjectKey key) {
    return Optional.ofNullable(byKind.getOrDefault(kind, Map.of()).get(key));
  }

  /// Returns the object that waits in the queue under a key.
  Optional<GraphNode> find(ObjectKey queueKey) {
    int slash = queueKey.name().indexOf('/');
    return find(
        queueKey.name().substring(0, slash),
        new ObjectKey(queueKey.namespace(), queueKey.name().substring(slash + 1)));
  }

  /// Returns the owner that an object refers to, in its own namespace or cluster-scoped.
  synchronized Optional<GraphNode> ownerOf(GraphNode dependent, OwnerRef reference) {
    Map<ObjectKey, GraphNode> objects = byKind.getOrDefault(kindOf(reference), Map.of());
    GraphNode owner = objects.get(new ObjectKey(dependent.key().namespace(), reference.name()));
    if (owner == null) {
      owner = objects.get(new ObjectKey("", reference.name()));
    }
    return Optional.ofNullable(owner).filter(found -> found.uid().equals(reference.uid()));
  }

  /// Whether the owner that a reference means is in a namespace other than the dependent's. Reads
  /// all objects of the owner's kind, unless the owner was deleted, which is the usual case.
  synchronized boolean isInOtherNamespace(GraphNode dependent, OwnerRef reference) {
    if (removedOwners.contains(reference.uid())) {
      return false;
    }
    return byKind.getOrDefault(kindOf(reference), Map.of()).values().stream()
        .filter(node -> node.uid().equals(reference.uid()))
        .map(node -> node.key().namespace())
        .anyMatch(
            namespace -> !namespace.isEmpty() && !namespace.equals(dependent.key().namespace()));
  }

  synchronized List<GraphNode> dependentsOf(String uid) {
    return List.copyOf(dependents.getOrDefault(uid, Set.of()));
  }

  synchronized boolean hasObjects(String kind) {
    return !byKind.getOrDefault(kind, Map.of()).isEmpty();
  }

  synchronized boolean hasDependents(String uid) {
    return dependents.containsKey(uid);
  }

  /// Whether an object must wait for the deletion of a dependent.
  synchronized boolean isBlocked(String uid) {
    return dependents.getOrDefault(uid, Set.of()).stream()
        .anyMatch(dependent -> dependent.blocksDeletionOf(uid));
  }
}
