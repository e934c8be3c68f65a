package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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
    GracePeriod gracePeriod =
        seconds.isEmpty()
            ? new GracePeriod.None()
            : Metadata.isBeingDeleted(object)
                ? repeatedDeletion(object, requested, now)
                : new GracePeriod.Changed(
                    Metadata.withRaisedGeneration(
                        withDeletionTime(
                            object, now.plusSeconds(seconds.getAsLong()), seconds.getAsLong())),
                    seconds.getAsLong());
    return switch (gracePeriod) {
      case GracePeriod.Unchanged _ -> new NoChange();
      case GracePeriod.None _ -> withoutGracePeriod(object, strategy, options, now);
      case GracePeriod.Changed changed -> withGracePeriod(changed, strategy, options);
    };
  }

  /// The grace period of a deletion, which `rest.BeforeDelete` determines.
  sealed interface GracePeriod {
    record None() implements GracePeriod {}

    /// An earlier deletion is under way, and its grace period stays.
    record Unchanged() implements GracePeriod {}

    /// The object gets its first grace period, or a shorter one.
    ///
    /// @param object the object with this grace period and its deletionTimestamp
    record Changed(ObjectValue object, long seconds) implements GracePeriod {}
  }

  private static GracePeriod repeatedDeletion(
      ObjectValue object, OptionalLong requested, Instant now) {
    long period = object.integer("metadata", "deletionGracePeriodSeconds").orElse(0L);
    if (period == 0) {
      return new GracePeriod.None();
    }
    if (requested.isEmpty() || requested.getAsLong() >= period) {
      return new GracePeriod.Unchanged();
    }
    Instant due = Instant.parse(Metadata.text(object, "deletionTimestamp"));
    Instant deletionTime = due.minusSeconds(period).plusSeconds(requested.getAsLong());
    long seconds = requested.getAsLong();
    // As upstream, the deletion does not move into the past. The grace period is then a second,
    // unless 0 was requested: 0 removes the object at once.
    if (deletionTime.isBefore(now)) {
      deletionTime = now;
      seconds = seconds == 0 ? 0 : 1;
    }
    return new GracePeriod.Changed(withDeletionTime(object, deletionTime, seconds), seconds);
  }

  private static ObjectValue withDeletionTime(ObjectValue object, Instant time, long seconds) {
    return object
        .withAt(Value.of(time.toString()), "metadata", "deletionTimestamp")
        .withAt(NumberValue.of(seconds), "metadata", "deletionGracePeriodSeconds");
  }

  private static DeletionPlan withoutGracePeriod(
      ObjectValue object, Strategy strategy, DeleteOptions options, Instant now) {
    Optional<List<String>> finalizers =
        GarbageCollectionFinalizers.finalizers(
            object, options, strategy.traits().defaultPropagation());
    ObjectValue changed = finalizers.map(f -> Metadata.withFinalizers(object, f)).orElse(object);
    return Metadata.finalizers(changed).isEmpty()
        ? new Remove(object)
        : new Mark(Metadata.markAsBeingDeleted(changed, now.toString()));
  }

  private static DeletionPlan withGracePeriod(
      GracePeriod.Changed gracePeriod, Strategy strategy, DeleteOptions options) {
    Optional<List<String>> finalizers =
        GarbageCollectionFinalizers.finalizers(
            gracePeriod.object(), options, strategy.traits().defaultPropagation());
    ObjectValue changed =
        finalizers
            .map(f -> Metadata.withFinalizers(gracePeriod.object(), f))
            .orElse(gracePeriod.object());
    return Metadata.finalizers(changed).isEmpty() && gracePeriod.seconds() == 0
        ? new MarkAndRemove(changed)
        : new Mark(changed);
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
