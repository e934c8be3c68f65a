package io.binnacle.spi.controller;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Maps changes of a resource to the keys that a controller must reconcile.
///
/// ```java
/// public List<Trigger> triggers() {
///   return List.of(Trigger.self(TEAMS), Trigger.ownedBy(QUOTAS, TEAM_KIND, false));
/// }
/// ```
///
/// A trigger can also compare an object with what it was before, here for pods whose node has
/// changed:
///
/// ```java
/// new Trigger(
///     GroupVersionResource.core("pods"),
///     (before, after) -> nodeOf(before).equals(nodeOf(after)) ? List.of() : keysOf(after));
/// ```
///
/// @param resource the resource to watch
/// @param keys returns the keys to reconcile
public record Trigger(GroupVersionResource resource, Keys keys) {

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

  /// Creates a trigger that reconciles the keys for the object before a change, and those for the
  /// object after it.
  ///
  /// @param keys must be pure and fast
  public Trigger(GroupVersionResource resource, Function<ObjectValue, List<ObjectKey>> keys) {
    this(
        resource,
        (before, after) -> {
          List<ObjectKey> both = new ArrayList<>();
          before.ifPresent(object -> both.addAll(keys.apply(object)));
          after.ifPresent(object -> both.addAll(keys.apply(object)));
          return both;
        });
  }

  /// Returns a trigger that reconciles each changed object itself.
  public static Trigger self(GroupVersionResource resource) {
    return new Trigger(
        resource,
        object ->
            List.of(
                new ObjectKey(namespaceOf(object), object.text("metadata", "name").orElse(""))));
  }

  /// Returns a trigger that reconciles the owners of each changed object that have a kind, in any
  /// version.
  ///
  /// @param isOwnerNamespaced whether the owners are in the object's namespace, or cluster-scoped
  public static Trigger ownedBy(
      GroupVersionResource resource, GroupVersionKind owner, boolean isOwnerNamespaced) {
    return new Trigger(
        resource,
        object ->
            object.objects("metadata", "ownerReferences").stream()
                .filter(reference -> kindOf(reference).equals(owner.qualifiedKind()))
                .map(
                    reference ->
                        new ObjectKey(
                            isOwnerNamespaced ? namespaceOf(object) : "",
                            reference.text("name").orElse("")))
                .toList());
  }

  private static String namespaceOf(ObjectValue object) {
    return object.text("metadata", "namespace").orElse("");
  }

  private static String kindOf(ObjectValue reference) {
    return GroupVersionKind.of(
            reference.text("apiVersion").orElse(""), reference.text("kind").orElse(""))
        .qualifiedKind();
  }
}
