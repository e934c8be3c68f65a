package io.binnacle.kernel.operation;

import io.binnacle.kernel.strategy.KindTraits.DefaultPropagation;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// Computes the finalizers `orphan` and `foregroundDeletion` of an object that is being deleted:
/// `deletionFinalizersForGarbageCollection` upstream. Pure.
public final class GarbageCollectionFinalizers {
  static final String ORPHAN = "orphan";
  static final String FOREGROUND = "foregroundDeletion";

  private GarbageCollectionFinalizers() {}

  /// The new finalizers of the object; empty when they do not change.
  public static Optional<List<String>> finalizers(
      ObjectValue object, DeleteOptions options, DefaultPropagation defaultPolicy) {
    List<String> before = Metadata.finalizers(object);
    List<String> after = new ArrayList<>(before);
    after.removeIf(f -> f.equals(ORPHAN) || f.equals(FOREGROUND));
    if (orphansDependents(before, options, defaultPolicy)) {
      after.add(ORPHAN);
    }
    if (deletesDependentsFirst(before, options, defaultPolicy)) {
      after.add(FOREGROUND);
    }
    return new HashSet<>(before).equals(new HashSet<>(after))
        ? Optional.empty()
        : Optional.of(after);
  }

  private static boolean orphansDependents(
      List<String> finalizers, DeleteOptions options, DefaultPropagation defaultPolicy) {
    if (defaultPolicy == DefaultPropagation.UNSUPPORTED) {
      return false;
    }
    if (options.orphanDependents().isPresent()) {
      return options.orphanDependents().get();
    }
    if (options.propagationPolicy().isPresent()) {
      return options.propagationPolicy().get().equals("Orphan");
    }
    for (String finalizer : finalizers) {
      if (finalizer.equals(ORPHAN) || finalizer.equals(FOREGROUND)) {
        return finalizer.equals(ORPHAN);
      }
    }
    return defaultPolicy == DefaultPropagation.ORPHAN;
  }

  private static boolean deletesDependentsFirst(
      List<String> finalizers, DeleteOptions options, DefaultPropagation defaultPolicy) {
    if (defaultPolicy == DefaultPropagation.UNSUPPORTED || options.orphanDependents().isPresent()) {
      return false;
    }
    if (options.propagationPolicy().isPresent()) {
      return options.propagationPolicy().get().equals("Foreground");
    }
    for (String finalizer : finalizers) {
      if (finalizer.equals(ORPHAN) || finalizer.equals(FOREGROUND)) {
        return finalizer.equals(FOREGROUND);
      }
    }
    return false;
  }
}
