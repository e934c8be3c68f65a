package io.binnacle.dashboard.history;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;

/// A [Revision] as the dashboard and `binnacle history` receive it.
///
/// @param type `created`, `modified` or `deleted`
/// @param time when the server received it, or else the time in `managedFields`
record RevisionReport(
    long revision,
    String type,
    boolean isStatusUpdate,
    boolean isCause,
    String description,
    Optional<Actor> actor,
    Optional<String> time,
    @JsonUnwrapped Write write,
    List<ShownChange> changes,
    int omittedChanges) {

  /// The request that made the change, in the terms of `managedFields`.
  record Write(
      Optional<String> manager, Optional<String> operation, Optional<String> subresource) {}

  /// Adds the actor of a deletion, if that is known by now.
  RevisionReport attributedTo(Optional<DeletionActors.Request> deletion) {
    return by(deletion.flatMap(DeletionActors.Request::actor));
  }

  /// Adds an actor, unless it has one.
  RevisionReport by(Optional<Actor> other) {
    Optional<Actor> known = actor.or(() -> other);
    return new RevisionReport(
        revision,
        type,
        isStatusUpdate,
        isCause,
        description,
        known,
        time,
        write,
        changes,
        omittedChanges);
  }
}
