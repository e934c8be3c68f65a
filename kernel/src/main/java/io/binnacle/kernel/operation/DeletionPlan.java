package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.OptionalLong;

/// What a deletion does to an object: it removes the object or only marks it. [#of] decides as
/// upstream's `rest.BeforeDelete` and `Store.updateForGracefulDeletionAndFinalizers` do. Pure.
public sealed interface DeletionPlan {

  /// The object is removed.
  ///
  /// @param last the object for the response
  record Remove(ObjectValue last) implements DeletionPlan {}

  /// The object gets a deletionTimestamp and stays until its finalizers are removed or its grace
  /// period is over.
  ///
  /// @param object the object with its deletionTimestamp
  record Mark(ObjectValue object) implements DeletionPlan {}

  /// The grace period is 0: the object is stored with its deletionTimestamp and then removed, so
  /// that watchers see it terminate.
  ///
  /// @param object the object with its deletionTimestamp
  record MarkAndRemove(ObjectValue object) implements DeletionPlan {}

  /// The object is being deleted already, and nothing changes.
  record NoChange() implements DeletionPlan {}

  static DeletionPlan of(
      ObjectValue object,
      GroupVersionKind kind,
      Strategy strategy,
      DeleteOptions options,
      Instant now) {
    checkPreconditions(object, kind, options);
    OptionalLong requested = options.withoutNegativeGracePeriod().gracePeriodSeconds();
    OptionalLong seconds = strategy.gracePeriod(object, requested);
    if (seconds.isEmpty()) {
      return withoutGracePeriod(object, strategy, options, now);
    }
    if (Metadata.isBeingDeleted(object)) {
      return repeatedDeletion(object, strategy, options, now);
    }
    long period = seconds.getAsLong();
    ObjectValue marked = withDeletionTime(object, now.plusSeconds(period), period);
    return withGracePeriod(Metadata.withRaisedGeneration(marked), period, strategy, options);
  }

  /// A further deletion can only shorten the grace period.
  private static DeletionPlan repeatedDeletion(
      ObjectValue object, Strategy strategy, DeleteOptions options, Instant now) {
    long period = object.integer("metadata", "deletionGracePeriodSeconds").orElse(0L);
    if (period == 0) {
      return withoutGracePeriod(object, strategy, options, now);
    }
    long seconds = options.withoutNegativeGracePeriod().gracePeriodSeconds().orElse(period);
    if (seconds >= period) {
      return new NoChange();
    }
    Instant due = Instant.parse(Metadata.text(object, "deletionTimestamp"));
    Instant deletionTime = due.minusSeconds(period).plusSeconds(seconds);
    // As upstream, the deletion does not move into the past. The grace period is then a second,
    // unless 0 was requested: 0 removes the object at once.
    if (deletionTime.isBefore(now)) {
      deletionTime = now;
      seconds = seconds == 0 ? 0 : 1;
    }
    return withGracePeriod(
        withDeletionTime(object, deletionTime, seconds), seconds, strategy, options);
  }

  private static ObjectValue withDeletionTime(ObjectValue object, Instant time, long seconds) {
    return object
        .withAt(Value.of(time.toString()), "metadata", "deletionTimestamp")
        .withAt(NumberValue.of(seconds), "metadata", "deletionGracePeriodSeconds");
  }

  private static DeletionPlan withoutGracePeriod(
      ObjectValue object, Strategy strategy, DeleteOptions options, Instant now) {
    ObjectValue changed = withPropagation(object, strategy, options);
    return Metadata.finalizers(changed).isEmpty()
        ? new Remove(object)
        : new Mark(Metadata.markAsBeingDeleted(changed, now.toString()));
  }

  private static DeletionPlan withGracePeriod(
      ObjectValue marked, long seconds, Strategy strategy, DeleteOptions options) {
    ObjectValue changed = withPropagation(marked, strategy, options);
    return Metadata.finalizers(changed).isEmpty() && seconds == 0
        ? new MarkAndRemove(changed)
        : new Mark(changed);
  }

  private static ObjectValue withPropagation(
      ObjectValue object, Strategy strategy, DeleteOptions options) {
    return GarbageCollectionFinalizers.finalizers(
            object, options, strategy.traits().defaultPropagation())
        .map(finalizers -> Metadata.withFinalizers(object, finalizers))
        .orElse(object);
  }

  static void checkPreconditions(ObjectValue object, GroupVersionKind kind, DeleteOptions options) {
    // Upstream names the kind where other conflicts name the resource.
    GroupVersionResource kindAsResource =
        new GroupVersionResource(kind.group(), kind.version(), kind.kind());
    String uid = Metadata.uid(object);
    if (options.uid().isPresent() && !options.uid().get().equals(uid)) {
      throw ApiErrors.conflict(
          kindAsResource,
          Metadata.name(object),
          "the UID in the precondition ("
              + options.uid().get()
              + ") does not match the UID in record ("
              + uid
              + "). The object might have been deleted and then recreated");
    }
    String version = Metadata.text(object, "resourceVersion");
    if (options.resourceVersion().isPresent() && !options.resourceVersion().get().equals(version)) {
      throw ApiErrors.conflict(
          kindAsResource,
          Metadata.name(object),
          "the ResourceVersion in the precondition ("
              + options.resourceVersion().get()
              + ") does not match the ResourceVersion in record ("
              + version
              + "). The object might have been modified");
    }
  }
}
