package io.binnacle.views.client;

import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Creates the triggers of a controller from functions of views. The functions must be fast and
/// must not block.
///
/// ```java
/// public List<Trigger> triggers() {
///   return List.of(Triggers.self(Job.TYPE), Triggers.of(Pod.TYPE, this::jobsOf));
/// }
/// ```
public final class Triggers {
  private Triggers() {}

  /// Reconciles each changed or deleted object itself.
  public static Trigger self(ResourceType<?> type) {
    return Trigger.self(type.resource());
  }

  /// Reconciles what `keys` returns for an object before a change and for the object after it.
  public static <T extends ResourceObject<T>> Trigger of(
      ResourceType<T> type, Function<T, Collection<ObjectKey>> keys) {
    return new Trigger(type.resource(), object -> List.copyOf(keys.apply(type.view(object))));
  }

  /// Reconciles what `keys` returns for a change.
  ///
  /// @param keys gets the object before and after the change, as [Trigger.Keys#of] does
  public static <T extends ResourceObject<T>> Trigger onChange(
      ResourceType<T> type, BiFunction<Optional<T>, Optional<T>, Collection<ObjectKey>> keys) {
    return new Trigger(
        type.resource(),
        (before, after) -> keys.apply(before.map(type::view), after.map(type::view)));
  }

  /// Reconciles what `keys` returns for the last state of an object that is gone.
  public static <T extends ResourceObject<T>> Trigger onDelete(
      ResourceType<T> type, Function<T, Collection<ObjectKey>> keys) {
    return onChange(
        type,
        (before, after) -> after.isPresent() ? List.of() : before.map(keys).orElse(List.of()));
  }
}
