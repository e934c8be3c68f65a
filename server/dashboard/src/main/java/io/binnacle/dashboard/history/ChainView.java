package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.diff.SecretValues;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.dashboard.objects.Dependents;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.dashboard.objects.UserObjects;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// Returns chains of changes as a user may see them. It keeps the chains that were read last, so
/// that a poll reads only the revisions since the one before; the garbage collector may drop them.
///
/// Each request is authorized anew, and gets a chain that was read with the same permissions.
/// Thread-safe.
public final class ChainView {
  private static final int MAX_CHAINS = 16;

  /// Limits the UIDs that a chain starts with. Further dependents are recognized by their owner
  /// references when they change.
  private static final int MAX_FAMILY = 2000;

  /// That of an API request. It includes decoding and the wait for memory, not only the store.
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /// The least recently used first.
  private final SequencedMap<Identity, Slot> slots = new LinkedHashMap<>();

  /// @param first the revision at which the chain starts
  /// @param knownVersion the version that the client has; may be empty
  /// @param secrets applies only to the chain of a Secret
  public record Request(
      ResourceDefinition resource,
      ObjectKey key,
      long first,
      String knownVersion,
      SecretDisplay secrets) {}

  record Unchanged(String version) {}

  /// Everything that the steps depend on. Resources are given by the prefixes of their keys.
  private record Identity(
      String rootKey,
      boolean mayGetRoot,
      long first,
      Set<String> watchable,
      Set<String> listable,
      boolean infersGarbageCollection,
      SecretDisplay secrets) {}

  private static final class Slot {
    final ReentrantLock lock = new ReentrantLock();
    SoftReference<ChangeChain> chain = new SoftReference<>(null);
  }

  /// Returns the steps up to the revision `last`, in the resources that the user may watch. If the
  /// client has them already, it returns only their `version`.
  ///
  /// @throws ApiException 403 if the user may not watch the object's own resource
  public Record read(
      RetainedChanges changes, UserObjects objects, Request request, long last, Instant now) {
    String namespace = request.key().namespace();
    objects.require("watch", request.resource(), new ObjectKey(namespace, ""));
    Map<String, ResourceDefinition> watchable = allowed(objects, "watch", namespace);
    Deadline deadline = Deadline.after(TIMEOUT);
    long start = namespace.isEmpty() ? 0 : changes.namespaceStart(namespace, last, deadline);
    long first =
        request.first() > start || mayWatchInAllNamespaces(objects, watchable.values())
            ? request.first()
            : start + 1;
    GroupVersionResource address = request.resource().address();
    SecretDisplay secrets =
        SecretValues.isSecret(address) ? request.secrets() : SecretDisplay.HIDDEN;
    if (secrets != SecretDisplay.HIDDEN) {
      first = Math.max(first, changes.valuesStart(address) + 1);
    }
    Identity identity =
        new Identity(
            ObjectStore.keyOf(request.resource(), request.key()),
            objects.may("get", request.resource(), request.key()),
            first,
            HashTables.setOf(watchable.keySet()),
            HashTables.setOf(allowed(objects, "list", namespace).keySet()),
            namespace.isEmpty() || isActive(objects, namespace),
            secrets);
    Slot slot = slot(identity);
    lock(slot, deadline);
    try {
      ChangeChain chain = slot.chain.get();
      // A read that fails may leave the chain in the middle of a revision.
      slot.chain.clear();
      if (chain == null || !chain.isRetainedBy(changes)) {
        chain =
            new ChangeChain(
                new ChangeChain.Scope(identity.rootKey(), namespace, watchable, secrets),
                first,
                family(objects, request),
                new DeletionActors(identity.infersGarbageCollection()));
      }
      chain.advance(changes, last, deadline, now);
      slot.chain = new SoftReference<>(chain);
      chain.resourcesRead().forEach(objects::audit);
      return chain.version().equals(request.knownVersion())
          ? new Unchanged(chain.version())
          : chain.report(changes);
    } finally {
      slot.lock.unlock();
    }
  }

  private synchronized Slot slot(Identity identity) {
    Slot slot = Optional.ofNullable(slots.get(identity)).orElseGet(Slot::new);
    slots.putLast(identity, slot);
    if (slots.size() > MAX_CHAINS) {
      slots.pollFirstEntry();
    }
    return slot;
  }

  private static void lock(Slot slot, Deadline deadline) {
    try {
      if (slot.lock.tryLock(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw ApiErrors.tooManyRequests("other requests are reading this chain; try again later", 1);
  }

  private static Map<String, ResourceDefinition> allowed(
      UserObjects objects, String verb, String namespace) {
    Map<String, ResourceDefinition> byPrefix = new HashMap<>();
    for (ResourceDefinition each : objects.resources()) {
      if ((each.namespaced() || namespace.isEmpty()) && objects.may(verb, each, namespace)) {
        byPrefix.put(ObjectStore.keyOf(each, new ObjectKey("", "")), each);
      }
    }
    return byPrefix;
  }

  private static boolean mayWatchInAllNamespaces(
      UserObjects objects, Collection<ResourceDefinition> resources) {
    return resources.stream()
        .allMatch(resource -> objects.may("watch", resource, ObjectStore.ALL_NAMESPACES));
  }

  /// Whether the user can see that the namespace is not being deleted.
  private static boolean isActive(UserObjects objects, String namespace) {
    return objects
        .get(objects.resource("namespaces"), new ObjectKey("", namespace))
        .filter(found -> !found.status().isDeleting())
        .isPresent();
  }

  /// Returns the distances of the present dependents from the root, by UID. The changes alone do
  /// not link a Pod to its Deployment if the ReplicaSet between them has not changed.
  private static Map<String, Integer> family(UserObjects objects, Request request) {
    Map<String, Integer> depths = new HashMap<>();
    String namespace = request.key().namespace();
    Optional<ObjectSummary> root = objects.get(request.resource(), request.key());
    if (root.isEmpty()) {
      return depths;
    }
    Dependents dependents = new Dependents(objects, namespace);
    depths.put(root.get().uid(), 0);
    Deque<String> pending = new ArrayDeque<>(List.of(root.get().uid()));
    while (!pending.isEmpty()) {
      String owner = pending.removeFirst();
      int depth = depths.getOrDefault(owner, 0) + 1;
      for (ObjectSummary dependent : dependents.of(owner)) {
        if (depths.size() < MAX_FAMILY && depths.putIfAbsent(dependent.uid(), depth) == null) {
          pending.addLast(dependent.uid());
        }
      }
    }
    return depths;
  }
}
