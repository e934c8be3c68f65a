package io.binnacle.dashboard.history;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.binnacle.apimachinery.codec.HeapSize;
import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.dashboard.objects.ObjectLink;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.json.Json;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The changes of an object and its dependents from a revision on: what a change has set off. The
/// links are owner references, so an independent change of a dependent is included too.
///
/// It reads each revision once, and keeps its steps without the objects. Not thread-safe.
final class ChangeChain {
  static final int MAX_STEPS = 300;
  private static final long MAX_OBJECT_BYTES = 16 << 20;
  private static final int MAX_CHANGES = 12;
  private static final int MAX_VALUE_LENGTH = 200;

  /// A response is copied while it is encoded.
  private static final long RESPONSE_COPIES = 3;

  private static final KeyRange ALL_OBJECTS = KeyRange.prefix(Bytes.utf8(StorageKeys.ROOT));
  private static final PartialJsonReader UIDS =
      PartialJsonReader.only("metadata.uid", "metadata.ownerReferences.uid");

  /// @param namespace empty if the root is cluster-scoped
  /// @param resources those that are read, by the prefixes of their keys
  record Scope(
      String rootKey,
      String namespace,
      Map<String, ResourceDefinition> resources,
      SecretDisplay secrets) {}

  private record Location(ResourceDefinition resource, ObjectKey key) {
    String resourceName() {
      return resource.address().qualifiedResource();
    }
  }

  record Step(
      RevisionReport change,
      ObjectLink object,
      int depth,
      @JsonIgnore Optional<DeletionActors.Request> deletion) {
    Step withKnownActor() {
      return new Step(change.attributedTo(deletion), object, depth, Optional.empty());
    }
  }

  /// @param next the revision at which a full chain continues
  /// @param lostStart the revision up to which its steps are compacted
  record Report(
      String version, List<Step> steps, OptionalLong next, Optional<LostStart> lostStart) {}

  private final Scope scope;
  private final long first;
  private final DeletionActors deletions;

  /// The distance from the root, by UID.
  private final Map<String, Integer> depths;

  private final List<Step> steps = new ArrayList<>();
  private final Map<String, ResourceDefinition> resourcesRead = new HashMap<>();
  private long objectBytes;
  private long responseBytes;

  /// No change after this revision is missing.
  private long horizon;

  /// The last revision that was read.
  private long position;

  /// The last revision that has added or amended a step.
  private long lastChange;

  /// The revision of the first step that did not fit, or 0.
  private long next;

  /// @param family the distances of the root and its present dependents from the root, by UID
  ChangeChain(Scope scope, long first, Map<String, Integer> family, DeletionActors deletions) {
    this.scope = scope;
    this.first = first;
    this.depths = new HashMap<>(family);
    this.deletions = deletions;
    this.horizon = first - 1;
    this.position = first - 1;
  }

  /// Whether the store still has all changes that were read. If not, the chain must be discarded,
  /// because it would reveal values that compaction has removed.
  boolean isRetainedBy(RetainedChanges changes) {
    return changes.compactedRevision() <= horizon;
  }

  /// Reads the revisions that are new, up to and including `last`.
  void advance(RetainedChanges changes, long last, Deadline deadline, Instant now) {
    if (next > 0) {
      return;
    }
    long start =
        changes.read(
            ALL_OBJECTS,
            key -> locate(key.utf8()).isPresent(),
            position,
            last,
            deadline,
            (revision, event) -> add(revision, event, changes, now));
    if (start > position) {
      horizon = start;
      steps.removeIf(step -> step.change().revision() <= start);
    }
    position = Math.max(start, last);
  }

  /// Returns false if the chain is full.
  private boolean add(long revision, Event event, RetainedChanges changes, Instant now) {
    String key = event.key().utf8();
    Location location = locate(key).orElseThrow();
    Optional<Bytes> value = RetainedChanges.entryAfter(event).or(event::previous).map(Entry::value);
    if (value.isEmpty()) {
      return true;
    }
    boolean isRoot = key.equals(scope.rootKey());
    if (!isRoot && location.resourceName().equals("events")) {
      if (event instanceof Event.Put && deletions.addEvent(value.get())) {
        noteChange(revision, location);
      }
      return true;
    }
    Optional<Integer> depth = isRoot ? Optional.of(0) : depthOf(value.get());
    if (depth.isEmpty()) {
      return true;
    }
    if (steps.size() == MAX_STEPS || objectBytes > MAX_OBJECT_BYTES) {
      next = revision;
      return false;
    }
    Revision change = Revision.of(revision, event);
    ObjectSummary object = ObjectSummary.of(location.resource(), location.key(), value.get());
    addStep(change, object, depth.get(), changes.timeOf(revision), now);
    objectBytes += RetainedChanges.bytesOf(event);
    noteChange(revision, location);
    return true;
  }

  private void addStep(
      Revision change, ObjectSummary object, int depth, Optional<Instant> time, Instant now) {
    Revision.Detail detail =
        new Revision.Detail(
            change.before().isEmpty() ? 0 : MAX_CHANGES,
            MAX_VALUE_LENGTH,
            scope.secrets().forResource(object.resource().address()));
    Step step =
        new Step(
            change.report(time, detail),
            object.linkWithHealth(time.orElse(now)),
            depth,
            deletions.add(change));
    steps.add(step);
    depths.put(object.uid(), depth);
    responseBytes += Json.write(step.withKnownActor()).length;
  }

  private void noteChange(long revision, Location source) {
    lastChange = revision;
    resourcesRead.put(source.resourceName(), source.resource());
  }

  private Optional<Integer> depthOf(Bytes stored) {
    ObjectMemory.reserveToRead(
        stored, () -> HeapSize.ofText(stored.unsafeArray(), /* isJson= */ true));
    ObjectValue object = UIDS.read(stored.unsafeArray());
    return object.objects("metadata", "ownerReferences").stream()
        .flatMap(owner -> owner.text("uid").map(depths::get).stream())
        .min(Comparator.naturalOrder())
        .map(depth -> depth + 1)
        .or(() -> object.text("metadata", "uid").map(depths::get));
  }

  /// Returns empty for objects in other namespaces, and of resources that are not read.
  private Optional<Location> locate(String key) {
    for (int end = key.indexOf('/'); end >= 0; end = key.indexOf('/', end + 1)) {
      ResourceDefinition resource = scope.resources().get(key.substring(0, end + 1));
      if (resource != null) {
        ObjectKey object = StorageKeys.parse(key.substring(end + 1));
        return scope.namespace().isEmpty() || scope.namespace().equals(object.namespace())
            ? Optional.of(new Location(resource, object))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  /// Returns the resources whose objects appear in the steps.
  Collection<ResourceDefinition> resourcesRead() {
    return resourcesRead.values();
  }

  /// Returns a text that changes whenever the result of [#report] does.
  String version() {
    return horizon + "-" + lastChange + "-" + next + "-" + steps.size();
  }

  Report report(RetainedChanges changes) {
    RequestMemory.current().reserve(RESPONSE_COPIES * responseBytes);
    return new Report(
        version(),
        steps.stream().map(Step::withKnownActor).toList(),
        next > 0 ? OptionalLong.of(next) : OptionalLong.empty(),
        horizon >= first
            ? Optional.of(new LostStart(horizon, changes.timeOf(horizon), "compaction"))
            : Optional.empty());
  }
}
