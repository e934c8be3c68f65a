package io.binnacle.spi.controller;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Maps changes of a resource to the keys that a controller must reconcile, by what an object was
/// before and what it is afterwards.
///
/// A trigger for pods whose node has changed:
///
/// ```java
/// new ChangeTrigger(
///     GroupVersionResource.core("pods"),
///     (before, after) -> nodeOf(before).equals(nodeOf(after)) ? List.of() : keysOf(after));
/// ```
///
/// @param resource the resource to watch
/// @param keys returns the keys to reconcile
/// @since 1.2
public record ChangeTrigger(GroupVersionResource resource, Keys keys) {

  /// Selects the keys to reconcile.
  @FunctionalInterface
  public interface Keys {
    /// Called for each change in order, by one thread at a time; must be fast and must not block.
    /// Other triggers may run at the same time. Before the first reconciliation, the informers and
    /// their indexes may still be incomplete.
    ///
    /// @param before the object before the change; empty for one that is new, or that existed when
    ///   the controller started
    /// @param after the object after the change; empty for a deletion
    Collection<ObjectKey> of(Optional<ObjectValue> before, Optional<ObjectValue> after);
  }

  /// Returns the trigger that reconciles what `trigger` returns for the object before the change
  /// and for the object after it.
  public static ChangeTrigger of(Trigger trigger) {
    return new ChangeTrigger(
        trigger.resource(),
        (before, after) -> {
          List<ObjectKey> keys = new ArrayList<>();
          before.ifPresent(object -> keys.addAll(trigger.keys().apply(object)));
          after.ifPresent(object -> keys.addAll(trigger.keys().apply(object)));
          return keys;
        });
  }
}
