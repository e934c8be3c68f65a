package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.dashboard.objects.Dependents;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.dashboard.objects.UserObjects;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The changes of an object and its dependents from a revision on: what a change has set off. The
/// links are owner references, so an independent change of a dependent is included too.
public final class ChangeChain {
  static final int MAX_STEPS = 300;
  private static final long MAX_BYTES = 16 << 20;
  private static final int MAX_CHANGES = 12;
  private static final int MAX_VALUE_LENGTH = 200;

  /// That of an API request. It includes decoding and the wait for memory, not only the store.
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final String rootKey;
  private final String namespace;

  /// The resources that the user may watch, by the prefixes of their keys.
  private final Map<String, ResourceDefinition> watchable = new HashMap<>();

  /// The distance from the root, by UID.
  private final Map<String, Integer> depths = new HashMap<>();

  private final List<Step> steps = new ArrayList<>();
  private long bytes;
  private boolean isTruncated;

  private record Step(long revision, Event event, ObjectSummary object, int depth) {}

  private ChangeChain(UserObjects objects, ResourceDefinition resource, ObjectKey key) {
    this.rootKey = ObjectStore.keyOf(resource, key);
    this.namespace = key.namespace();
    for (ResourceDefinition each : objects.resources()) {
      if ((each.namespaced() || namespace.isEmpty()) && objects.may("watch", each, namespace)) {
        watchable.put(ObjectStore.keyOf(each, new ObjectKey("", "")), each);
      }
    }
  }

  /// Returns the steps from the revision `first` to `last`, in the resources that the user may
  /// watch.
  ///
  /// @throws ApiException 403 if the user may not watch the object's own resource
  public static ObjectValue read(
      RetainedChanges changes,
      UserObjects objects,
      ResourceDefinition resource,
      ObjectKey key,
      long first,
      long last,
      Instant now) {
    objects.require("watch", resource, new ObjectKey(key.namespace(), ""));
    ChangeChain chain = new ChangeChain(objects, resource, key);
    objects
        .get(resource, key)
        .ifPresent(root -> chain.addFamily(root, new Dependents(objects, key.namespace())));
    KeyRange all = KeyRange.prefix(Bytes.utf8(StorageKeys.ROOT));
    long start = changes.read(all, first - 1, last, Deadline.after(TIMEOUT), chain::add);
    chain.steps.forEach(step -> objects.audit(step.object().resource()));
    return ObjectValue.builder()
        .put(
            "steps",
            new ListValue(
                chain.steps.stream().<Value>map(step -> toJson(step, changes, now)).toList()))
        .put("isTruncated", chain.isTruncated)
        .put("horizon", changes.horizon(start))
        .build();
  }

  /// A Pod may change although its ReplicaSet does not.
  private void addFamily(ObjectSummary root, Dependents dependents) {
    depths.put(root.uid(), 0);
    Deque<String> pending = new ArrayDeque<>(List.of(root.uid()));
    while (!pending.isEmpty()) {
      String owner = pending.removeFirst();
      int depth = depths.getOrDefault(owner, 0) + 1;
      for (ObjectSummary dependent : dependents.of(owner)) {
        if (depths.putIfAbsent(dependent.uid(), depth) == null) {
          pending.addLast(dependent.uid());
        }
      }
    }
  }

  private boolean add(long revision, Event event) {
    String key = event.key().utf8();
    Optional<Entry> entry = RetainedChanges.entryAfter(event).or(event::previous);
    Optional<ObjectSummary> object = entry.flatMap(found -> summary(key, found.value()));
    Optional<Integer> depth =
        object.flatMap(found -> key.equals(rootKey) ? Optional.of(0) : depthOf(found));
    if (depth.isEmpty()) {
      return true;
    }
    isTruncated = steps.size() == MAX_STEPS || bytes > MAX_BYTES;
    if (!isTruncated) {
      RequestMemory.current().reserve(RetainedChanges.bytesOf(event) + object.get().heapSize());
      depths.put(object.get().uid(), depth.get());
      steps.add(new Step(revision, event, object.get(), depth.get()));
      bytes += RetainedChanges.bytesOf(event);
    }
    return !isTruncated;
  }

  private Optional<Integer> depthOf(ObjectSummary object) {
    return object.owners().stream()
        .flatMap(owner -> Optional.ofNullable(depths.get(owner.uid())).stream())
        .min(Comparator.naturalOrder())
        .map(depth -> depth + 1)
        .or(() -> Optional.ofNullable(depths.get(object.uid())));
  }

  /// Returns empty for objects in other namespaces, and of resources that are not watchable.
  private Optional<ObjectSummary> summary(String key, Bytes value) {
    for (int end = key.indexOf('/'); end >= 0; end = key.indexOf('/', end + 1)) {
      ResourceDefinition resource = watchable.get(key.substring(0, end + 1));
      if (resource != null) {
        ObjectKey object = StorageKeys.parse(key.substring(end + 1));
        return namespace.isEmpty() || namespace.equals(object.namespace())
            ? Optional.of(ObjectSummary.of(resource, object, value))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static ObjectValue toJson(Step step, RetainedChanges changes, Instant now) {
    ObjectSummary object = step.object();
    Optional<Instant> time = changes.timeOf(step.revision());
    boolean isCreation = step.event().previous().isEmpty();
    Revision.Detail detail =
        new Revision.Detail(
            isCreation ? 0 : MAX_CHANGES,
            MAX_VALUE_LENGTH,
            SecretValues.isSecret(object.resource().address()));
    ObjectValue.Builder json =
        ObjectValue.builder()
            .put("change", Revision.of(step.revision(), step.event()).toJson(time, detail))
            .put("object", object.toJson(time.orElse(now)))
            .put("depth", step.depth());
    object.owners().stream()
        .findFirst()
        .ifPresent(owner -> json.put("owner", owner.kind().kind() + " " + owner.name()));
    return json.build();
  }
}
