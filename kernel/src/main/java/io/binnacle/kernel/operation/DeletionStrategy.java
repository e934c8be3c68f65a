package io.binnacle.kernel.operation;

import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.OptionalLong;

/// Decides what a DELETE does to the objects of a resource. The default methods suit most kinds.
/// Pure.
public interface DeletionStrategy {
  /// Follows the grace period, `metadata.finalizers` and the propagation policy.
  DeletionStrategy DEFAULT = new DeletionStrategy() {};

  default DeletionPlan plan(
      RequestTarget target, ObjectValue object, DeleteOptions options, Instant now) {
    return DeletionPlan.of(
        object, target.resource().storageKind(), target.strategy(), options, now);
  }

  /// Returns whether finalizers outside `metadata.finalizers` keep the object from being removed.
  default boolean hasOwnFinalizers(ObjectValue object) {
    return false;
  }

  /// Returns the options that admission plugins see when one object is deleted by its name: they
  /// have the grace period that the object gets.
  default DeleteOptions optionsForAdmission(
      RequestTarget target, ObjectValue object, DeleteOptions options) {
    DeleteOptions valid = options.withoutNegativeGracePeriod();
    OptionalLong seconds = target.strategy().gracePeriod(object, valid.gracePeriodSeconds());
    return seconds.isEmpty() || Metadata.isBeingDeleted(object)
        ? valid
        : valid.withGracePeriod(seconds.getAsLong());
  }
}
