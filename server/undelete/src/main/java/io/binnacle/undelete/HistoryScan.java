package io.binnacle.undelete;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.dashboard.history.RetainedChanges;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Reads a deleted object, and what was deleted with it, from the changes that the store retains.
/// All are as they were when its deletion began, before any controller has reacted. Confined to one
/// thread.
final class HistoryScan {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final KeyRange OBJECTS = KeyRange.prefix(Bytes.utf8(StorageKeys.ROOT));
  private static final KeyRange CRDS =
      KeyRange.prefix(
          Bytes.utf8(StorageKeys.ROOT + "apiextensions.k8s.io/customresourcedefinitions/"));
  private static final PartialJsonReader CRD_NAMES =
      PartialJsonReader.only("metadata.name", "spec.group", "spec.names", "spec.scope");
  private static final long BYTES_PER_DELETION = 512;

  private final RetainedChanges changes;
  private final RequestMemory memory;
  private final long last;
  private final Deadline deadline = Deadline.after(TIMEOUT);

  /// @param revision of its first write, or of the first that is retained
  private record Start(
      String uid, long revision, boolean isWhole, Optional<String> deletionTimestamp) {}

  private record Removal(ObjectRef object, long revision, boolean isDirect) {}

  /// @param last the newest revision to read
  HistoryScan(RetainedChanges changes, long last, RequestMemory memory) {
    this.changes = changes;
    this.last = last;
    this.memory = memory;
  }

  /// Returns the names, group and scope of the CRDs that were deleted.
  List<ObjectValue> deletedCrds() {
    Map<Bytes, ObjectValue> crds = new LinkedHashMap<>();
    replay(
        CRDS,
        _ -> true,
        0,
        (_, event) ->
            removedValue(event)
                .flatMap(HistoryScan::plain)
                .ifPresent(value -> crds.put(event.key(), CRD_NAMES.read(value.unsafeArray()))));
    return List.copyOf(crds.values());
  }

  /// Returns only the newest deletion of an object.
  Optional<ScanLine.Deletion> deletionOf(ObjectRef target) {
    return startOf(target).map(this::describe);
  }

  private ScanLine.Deletion describe(Start start) {
    return new ScanLine.Deletion(
        start.uid(),
        start.isWhole(),
        changes
            .timeOf(start.revision())
            .filter(_ -> start.isWhole())
            .map(Instant::toString)
            .or(start::deletionTimestamp),
        changes.deleterOf(start.revision()).filter(_ -> start.isWhole()));
  }

  ScanLine.End run(ObjectRef target, Consumer<ObjectValue> found) {
    Optional<Start> deletion = startOf(target);
    if (deletion.isEmpty()) {
      return ScanLine.End.NOTHING;
    }
    // If the beginning is lost, all that is retained came after it.
    long begin = deletion.get().isWhole() ? deletion.get().revision() : 1;
    Selection selection = new Selection(List.of(target), memory);
    Map<Selection.Member, Removal> removals = removals(selection, begin);
    Set<Selection.Member> dependents = selection.dependents();
    removals
        .entrySet()
        .removeIf(each -> !each.getValue().isDirect() && !dependents.contains(each.getKey()));

    Map<Bytes, Set<String>> wanted = new HashMap<>();
    removals.forEach(
        (member, removal) -> {
          if (removal.revision() >= begin) {
            wanted.computeIfAbsent(member.key(), _ -> new HashSet<>()).add(member.uid());
          }
        });
    List<ObjectRef> earlier =
        removals.entrySet().stream()
            .filter(each -> !wanted.containsKey(each.getKey().key()))
            .map(each -> each.getValue().object())
            .distinct()
            .toList();
    long horizon = readValues(wanted, begin, selection, found);
    Start start =
        new Start(
            deletion.get().uid(),
            begin,
            deletion.get().isWhole() && horizon < begin,
            deletion.get().deletionTimestamp());
    return ScanLine.End.ofHistory(Optional.of(describe(start)), earlier, selection.unreadable());
  }

  private Optional<Start> startOf(ObjectRef target) {
    String suffix = "/" + target.name();
    List<Start> starts = new ArrayList<>();
    replay(
        OBJECTS,
        key -> Selection.isCandidate(key) && key.utf8().endsWith(suffix),
        0,
        (revision, event) -> {
          Optional<ObjectValue> before =
              identityOf(event.previous()).filter(object -> ObjectRef.of(object).equals(target));
          Optional<ObjectValue> after = identityOf(RetainedChanges.entryAfter(event));
          if (before.isPresent()
              && after.map(Metadata::isBeingDeleted).orElse(event instanceof Event.Deleted)) {
            boolean begins = !Metadata.isBeingDeleted(before.get());
            if (begins || starts.isEmpty()) {
              starts.clear();
              starts.add(
                  new Start(
                      Metadata.uid(before.get()),
                      revision,
                      begins,
                      after.orElse(before.get()).text("metadata", "deletionTimestamp")));
            }
          }
        });
    return starts.stream().findFirst();
  }

  /// Selects by the last state of each object, so that one that was orphaned is left out.
  private Map<Selection.Member, Removal> removals(Selection selection, long begin) {
    Map<Selection.Member, Removal> removals = new LinkedHashMap<>();
    replay(
        OBJECTS,
        Selection::isCandidate,
        0,
        (revision, event) -> {
          Optional<ObjectValue> identity = identityOf(removedValue(event));
          if (identity.isPresent()) {
            memory.reserve(BYTES_PER_DELETION);
            removals.put(
                new Selection.Member(event.key(), Metadata.uid(identity.get())),
                new Removal(
                    ObjectRef.of(identity.get()),
                    revision,
                    selection.add(event.key(), identity.get())));
          } else if (event instanceof Event.Deleted && revision >= begin) {
            selection.addUnreadable(event.key());
          }
        });
    return removals;
  }

  /// Reads the value of each key before its first change from a revision on. A key that had none
  /// was created during the deletion.
  ///
  /// @param wanted the UIDs by key
  /// @return the revision after which no change was missing
  private long readValues(
      Map<Bytes, Set<String>> wanted,
      long begin,
      Selection selection,
      Consumer<ObjectValue> found) {
    Set<Bytes> pending = ConcurrentHashMap.newKeySet();
    pending.addAll(wanted.keySet());
    return replay(
        OBJECTS,
        pending::contains,
        begin - 1,
        (_, event) -> {
          pending.remove(event.key());
          Optional<Bytes> value = event.previous().flatMap(HistoryScan::plain);
          if (value.isEmpty() && event.previous().isPresent()) {
            selection.addUnreadable(event.key());
          }
          value
              .map(plain -> JsonReader.readStored(plain.unsafeArray()))
              .filter(
                  object ->
                      wanted.getOrDefault(event.key(), Set.of()).contains(Metadata.uid(object)))
              .ifPresent(found);
        });
  }

  private long replay(
      KeyRange range, Predicate<Bytes> keys, long after, BiConsumer<Long, Event> reader) {
    return changes.readAll(
        range,
        keys,
        after,
        last,
        deadline,
        (revision, event) -> {
          reader.accept(revision, event);
          return true;
        });
  }

  private static Optional<Entry> removedValue(Event event) {
    return event.previous().filter(_ -> event instanceof Event.Deleted);
  }

  private static Optional<ObjectValue> identityOf(Optional<Entry> entry) {
    return entry.flatMap(HistoryScan::plain).map(Selection::identityOf);
  }

  private static Optional<Bytes> plain(Entry entry) {
    return Optional.of(entry.value()).filter(Selection::isObject);
  }
}
