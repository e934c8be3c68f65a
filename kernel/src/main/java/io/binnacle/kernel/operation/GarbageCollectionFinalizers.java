package io.binnacle.kernel.operation;

import io.binnacle.kernel.strategy.KindTraits.DefaultPropagation;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Computes the finalizers `orphan` and `foregroundDeletion` of an object that is being deleted.
/// Pure.
public final class GarbageCollectionFinalizers {
  static final String ORPHAN = "orphan";
  static final String FOREGROUND = "foregroundDeletion";

  /// The finalizer of each propagation policy that has one.
  private static final Map<String, String> BY_POLICY =
      Map.of("Orphan", ORPHAN, "Foreground", FOREGROUND);

  private GarbageCollectionFinalizers() {}

  /// The new finalizers of the object; empty when they do not change.
  public static Optional<List<String>> finalizers(
      ObjectValue object, DeleteOptions options, DefaultPropagation defaultPolicy) {
    List<String> before = Metadata.finalizers(object);
    List<String> after =
        Stream.concat(
                before.stream().filter(finalizer -> !BY_POLICY.containsValue(finalizer)),
                chosen(before, options, defaultPolicy).stream())
            .toList();
    return new HashSet<>(before).equals(new HashSet<>(after))
        ? Optional.empty()
        : Optional.of(after);
  }

  /// The request decides. If it does not, the object's first such finalizer does, and then the
  /// kind.
  private static Optional<String> chosen(
      List<String> finalizers, DeleteOptions options, DefaultPropagation defaultPolicy) {
    Optional<String> requested =
        options
            .orphanDependents()
            .map(orphans -> orphans ? "Orphan" : "Background")
            .or(options::propagationPolicy);
    if (defaultPolicy == DefaultPropagation.UNSUPPORTED) {
      return Optional.empty();
    }
    if (requested.isPresent()) {
      return requested.map(BY_POLICY::get);
    }
    Optional<String> present = finalizers.stream().filter(BY_POLICY::containsValue).findFirst();
    return present.isEmpty() && defaultPolicy == DefaultPropagation.ORPHAN
        ? Optional.of(ORPHAN)
        : present;
  }
}
