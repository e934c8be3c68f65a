package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.views.client.TypedClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Work that must be done before a pod can be bound to its node, for example the binding of its
/// volumes. Used by one thread at a time.
public interface PreBind {

  /// After this time a pod loses its node and is scheduled again.
  Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

  /// How far the work is.
  sealed interface Progress {
    record Done() implements Progress {}

    /// Another component must do something first. [PreBind#run] is called again when
    /// [PreBind#isDue] returns true.
    record Waiting() implements Progress {}

    /// The pod cannot be bound to the node.
    record Failed(String message) implements Progress {}
  }

  /// The name of the plugin that does this work.
  String plugin();

  /// Whether the work gives volumes to claims, which cannot be [undone][#undo].
  default boolean bindsVolumes() {
    return false;
  }

  /// Does what can be done now. May block.
  Progress run(TypedClient client) throws SpiException;

  /// Whether an object that the progress depends on has changed since the last call of [#run]. Must
  /// not block.
  boolean isDue();

  /// Receives the node as it is now, before a [#run] that follows a wait. Must not block.
  default void follow(ParsedNode node) {}

  /// Returns how long after the choice of the node the work may wait, unless it has a [#deadline].
  default Duration timeout() {
    return DEFAULT_TIMEOUT;
  }

  /// Returns when [#run] stops waiting and fails, if the work has a time limit of its own.
  default Optional<Instant> deadline() {
    return Optional.empty();
  }

  /// Words a failure as this plugin's others.
  default String describe(String failure) {
    return failure;
  }

  /// Reverts what [#run] has written, because the pod could not be bound. May block.
  default void undo(TypedClient client) throws ApiFailure {}

  /// Releases what was reserved for the pod. Called in the end, whether the pod was bound or not.
  /// Must not block.
  void release();
}
