package io.binnacle.spi.controller;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;
import java.util.List;

/// Reconciles objects: makes the actual state match the state that they specify.
///
/// Level-triggered: the key only identifies the object to reconcile, not what happened to it. Runs
/// on one server at a time, one worker for each key at a time. Thread-safe across keys. When
/// another server takes over, it creates a new instance, so a controller must not rely on state in
/// memory. An instance that implements [io.binnacle.spi.Lifecycle] is started before the first
/// reconciliation and closed after the last one.
///
/// A controller that gives each namespace a ConfigMap:
///
/// ```java
/// public List<Trigger> triggers() {
///   return List.of(Trigger.self(GroupVersionResource.core("namespaces")));
/// }
///
/// public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
///   GroupVersionResource configMaps = GroupVersionResource.core("configmaps");
///   if (client.get(configMaps, new ObjectKey(key.name(), "info")).isEmpty()) {
///     ObjectValue info =
///         ObjectValue.builder()
///             .put("apiVersion", "v1")
///             .put("kind", "ConfigMap")
///             .put("metadata", ObjectValue.of("name", Value.of("info")))
///             .build();
///     client.create(configMaps, key.name(), info);
///   }
///   return new Result.Done();
/// }
/// ```
public interface Controller {

  /// Returns which changes cause which keys to be reconciled. Every object that exists at the start
  /// counts as a change. The controller needs the permissions `list` and `watch` for each resource
  /// in all namespaces, unless its plugin has installed the resource's CRD.
  ///
  /// Put the trigger of the controller's main resource first: if that is a built-in resource that
  /// is disabled, the server does not run the controller. A controller that runs can use disabled
  /// resources.
  List<Trigger> triggers();

  /// Called once, before anything else, with the queue of the controller: for controllers that also
  /// reconcile keys for other reasons than changes of objects.
  default void setQueue(ReconcileQueue queue) {}

  /// The number of keys that are reconciled at the same time.
  default int workers() {
    return 5;
  }

  /// The delay after a key's first failure, at least 5 ms. It doubles with each further failure, up
  /// to a minute.
  default Duration firstRetryDelay() {
    return Duration.ofMillis(5);
  }

  /// Whether a key is reconciled before all waiting keys that are not urgent, as a heartbeat must
  /// be however much other work there is. Urgent keys must be few, or the others never get their
  /// turn. Called whenever a key is queued, so it must be fast, must not block, and must always
  /// return the same for a key.
  default boolean isUrgent(ObjectKey key) {
    return false;
  }

  /// Reconciles the object that the key identifies; it may be deleted already.
  ///
  /// @param client acts as the controller's own service account, through the ordinary pipeline
  /// @throws SpiException when the attempt failed; the server then calls this method again with the
  ///   key, after a delay that grows with each failure
  Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException;
}
