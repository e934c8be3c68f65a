package io.binnacle.cli.undelete;

import io.binnacle.apimachinery.table.HumanDuration;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.undelete.ObjectRef;
import io.binnacle.undelete.ScanLine;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Finds the newest copies of the targets, and of what was deleted with them. Confined to one
/// thread.
final class CopyFinder {
  private final UndeleteClient client;
  private final Kinds kinds;
  private final Plan plan;
  private final Instant now;
  private final Consumer<String> warnings;
  private final Map<ObjectRef, Optional<ObjectValue>> current = new HashMap<>();
  private final Map<ObjectRef, UndeleteClient.Found> histories = new LinkedHashMap<>();

  /// Searches a backup that the user has named.
  interface BackupFileSearch {
    UndeleteClient.Found run(List<ObjectRef> targets) throws SpiException;
  }

  CopyFinder(
      UndeleteClient client, Kinds kinds, Plan plan, Instant now, Consumer<String> warnings) {
    this.client = client;
    this.kinds = kinds;
    this.plan = plan;
    this.now = now;
    this.warnings = warnings;
  }

  /// Adds the copies to the plan.
  void run(List<ObjectRef> targets, Optional<BackupFileSearch> file) throws SpiException {
    for (ObjectRef target : targets) {
      current.put(target, awaitEndOfDeletion(target));
      UndeleteClient.Found history = client.searchHistory(target);
      if (history.end().deletion().filter(deletion -> isBack(target, deletion.uid())).isPresent()) {
        plan.note(Plan.Remark.EXISTS, target, "it is back already");
      } else {
        histories.put(target, history);
      }
    }
    if (file.isPresent() && !histories.isEmpty()) {
      addFile(file.get().run(List.copyOf(histories.keySet())));
    } else {
      addScheduledBackups();
      histories.forEach(this::addHistory);
    }
    histories.values().stream()
        .flatMap(history -> history.end().deletedEarlier().stream())
        .filter(
            name ->
                !targets.contains(name) && !Planner.isRoutine(name) && !isDeletedWithATarget(name))
        .distinct()
        .forEach(
            name ->
                plan.drop(
                    name, Plan.Remark.LEAVES_OUT, "it was deleted earlier; name it to restore it"));
  }

  private boolean isDeletedWithATarget(ObjectRef name) {
    return histories.values().stream().anyMatch(history -> history.find(name).isPresent());
  }

  /// No request can end a deletion that has begun.
  private Optional<ObjectValue> awaitEndOfDeletion(ObjectRef target) throws SpiException {
    Deadline deadline = Deadline.after(UndeleteClient.PATIENCE);
    Optional<ObjectValue> object = kinds.get(target);
    if (object.filter(Metadata::isBeingDeleted).isPresent()) {
      warnings.accept(target + " is still being deleted; waiting until it is gone");
    }
    for (; object.filter(Metadata::isBeingDeleted).isPresent(); object = kinds.get(target)) {
      if (deadline.passed()) {
        throw CommandErrors.failure(
            target
                + " is still being deleted, and can return only when it is gone; \"binnacle doctor --workloads\" shows what it waits for");
      }
      UndeleteClient.pause();
    }
    return object;
  }

  private boolean isBack(ObjectRef target, String uid) {
    return currentOf(target)
        .filter(object -> Metadata.uid(object).equals(uid) && !Hold.isOn(object))
        .isPresent();
  }

  private Optional<ObjectValue> currentOf(ObjectRef target) {
    return current.getOrDefault(target, Optional.empty());
  }

  /// A backup from during a deletion or an undeletion lacks some objects.
  private boolean isIn(UndeleteClient.Found backup, ObjectRef target) {
    return backup
        .find(target)
        .filter(
            copy ->
                !Metadata.isBeingDeleted(copy)
                    && !Hold.isOn(copy)
                    && !isBack(target, Metadata.uid(copy)))
        .filter(
            copy ->
                deletionOf(target)
                    .map(known -> known.uid().equals(Metadata.uid(copy)))
                    .orElse(true))
        .isPresent();
  }

  private Optional<ScanLine.Deletion> deletionOf(ObjectRef target) {
    return Optional.ofNullable(histories.get(target)).flatMap(history -> history.end().deletion());
  }

  private void addFile(UndeleteClient.Found backup) throws SpiException {
    String name = backup.end().source().orElse("");
    if (!isOfThisCluster(backup)) {
      throw CommandErrors.usage(
          name + " is a backup of another cluster: its namespace kube-system has another UID");
    }
    for (ObjectRef target : histories.keySet()) {
      if (!isIn(backup, target)) {
        throw CommandErrors.failure(
            currentOf(target).isPresent() && backup.find(target).isPresent()
                ? target + " exists; name the objects that are missing from it"
                : name
                    + " has no intact copy of the deleted "
                    + target
                    + "; use a backup from before its deletion");
      }
    }
    addBackup(backup);
    if (histories.values().stream().allMatch(CopyFinder::isWhole)) {
      plan.copies().stream()
          .filter(copy -> !isDeletedWithATarget(copy.name()) && !Planner.isRoutine(copy.name()))
          .forEach(
              copy ->
                  plan.drop(
                      copy.name(),
                      Plan.Remark.LEAVES_OUT,
                      "it was not deleted with the others; name it to restore it"));
    }
  }

  private static boolean isWhole(UndeleteClient.Found history) {
    return history.end().deletion().filter(ScanLine.Deletion::isWhole).isPresent()
        && history.end().unreadable().isEmpty();
  }

  private boolean isOfThisCluster(UndeleteClient.Found backup) throws SpiException {
    return kinds
        .get(new ObjectRef(ObjectRef.NAMESPACE, "", "kube-system"))
        .map(Metadata::uid)
        .equals(backup.end().cluster());
  }

  private void addScheduledBackups() throws SpiException {
    List<ObjectRef> wanted =
        histories.entrySet().stream()
            .filter(each -> !isWhole(each.getValue()))
            .map(Map.Entry::getKey)
            .collect(Collectors.toCollection(ArrayList::new));
    Optional<String> olderThan = Optional.empty();
    while (!wanted.isEmpty()) {
      UndeleteClient.Found backup = client.searchBackup(wanted, olderThan);
      if (backup.end().source().isEmpty()) {
        break;
      }
      backup.end().failure().ifPresent(reason -> warnings.accept("skipped a backup: " + reason));
      List<ObjectRef> present = wanted.stream().filter(target -> isIn(backup, target)).toList();
      if (!present.isEmpty()) {
        addBackup(present.equals(wanted) ? backup : client.searchBackup(present, olderThan));
        wanted.removeAll(present);
      }
      olderThan = backup.end().time();
    }
    for (ObjectRef target : wanted) {
      if (deletionOf(target).filter(ScanLine.Deletion::isWhole).isEmpty()) {
        noteNoCopy(target);
      }
    }
  }

  private void noteNoCopy(ObjectRef target) throws SpiException {
    if (currentOf(target).filter(object -> !Hold.isOn(object)).isEmpty()) {
      throw CommandErrors.failure(
          ("found no copy of %s: the history, which the store compacts, does not have %s deletion, and no scheduled backup of this"
                  + " server has the object; check its name, or specify a backup with --from")
              .formatted(target, deletionOf(target).isPresent() ? "the beginning of its" : "its"));
    }
    histories.remove(target);
    plan.note(Plan.Remark.EXISTS, target, "it is not deleted");
  }

  private void addBackup(UndeleteClient.Found backup) {
    String source =
        "the backup %s%s; later changes are lost, and later deletions are undone"
            .formatted(backup.end().source().orElse(""), asOf(backup.end()));
    backup.objects().stream()
        .map(object -> Copy.of(object, source))
        .filter(copy -> plan.find(copy.name()).isEmpty())
        .forEach(plan::put);
    backup.end().unreadable().forEach(this::noteUnreadable);
  }

  private void addHistory(ObjectRef target, UndeleteClient.Found history) {
    String user =
        deletionOf(target)
            .flatMap(ScanLine.Deletion::user)
            .map(name -> ", when " + name + " deleted " + target)
            .orElse("");
    String source = "the history" + asOf(history.end()) + user;
    for (ObjectValue object : history.objects()) {
      Copy copy = Copy.of(object, source);
      // A terminating copy may have lost finalizers, and whatever they stood for.
      if (!Metadata.isBeingDeleted(object) || plan.find(copy.name()).isEmpty()) {
        plan.put(copy);
      }
    }
    history.end().unreadable().stream()
        .filter(
            key ->
                plan.copies().stream()
                    .noneMatch(copy -> !copy.source().equals(source) && isKeyOf(key, copy.name())))
        .forEach(this::noteUnreadable);
  }

  private static boolean isKeyOf(String key, ObjectRef name) {
    return key.endsWith(
        (name.namespace().isEmpty() ? "" : "/" + name.namespace()) + "/" + name.name());
  }

  private void noteUnreadable(String key) {
    plan.note(
        Plan.Remark.MISSING,
        key,
        "neither the cluster nor the backup has the key that has encrypted it");
  }

  private String asOf(ScanLine.End end) {
    return end.time()
        .map(Instant::parse)
        .map(
            time ->
                ", as of %s (%s ago)"
                    .formatted(
                        time.truncatedTo(ChronoUnit.SECONDS),
                        HumanDuration.format(
                            Duration.between(time, time.isAfter(now) ? time : now))))
        .orElse(", as of the deletion, before the server's last start");
  }
}
