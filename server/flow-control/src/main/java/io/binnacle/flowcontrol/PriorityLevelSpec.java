package io.binnacle.flowcontrol;

import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// What a PriorityLevelConfiguration says.
///
/// @param exempt whether the requests of the level are never limited
/// @param shares the level's share of the server's seats, relative to those of the other levels
/// @param lendablePercent how much of its seats other levels may borrow
/// @param borrowingLimitPercent how much the level may borrow, relative to its own seats; empty for
///   no limit
/// @param queuing how requests wait; empty when they are refused instead
record PriorityLevelSpec(
    String name,
    String uid,
    boolean exempt,
    int shares,
    int lendablePercent,
    Optional<Integer> borrowingLimitPercent,
    Optional<Queuing> queuing) {
  static final String EXEMPT = "exempt";
  static final String CATCH_ALL = "catch-all";

  /// The level of requests that nothing else selects. It exists even without an object.
  static final PriorityLevelSpec DEFAULT_CATCH_ALL =
      new PriorityLevelSpec(
          CATCH_ALL, "", /* exempt= */ false, 5, 0, Optional.empty(), Optional.empty());

  /// The level without limits. It exists even without an object.
  static final PriorityLevelSpec DEFAULT_EXEMPT =
      new PriorityLevelSpec(
          EXEMPT, "", /* exempt= */ true, 0, 0, Optional.empty(), Optional.empty());

  private static final long DEFAULT_SHARES = 30;

  /// An object may ask for ten million queues, which would fill the heap. Already with so many,
  /// flows hardly ever share all of theirs.
  private static final int MAX_QUEUES = 4096;

  /// @param queues the number of queues
  /// @param length how many requests may wait in one queue
  /// @param handSize among how many queues the requests of one flow are distributed
  record Queuing(int queues, int length, int handSize) {}

  /// How many requests may wait in all queues.
  long waitingLimit() {
    return queuing.isPresent() ? (long) queuing.get().queues() * queuing.get().length() : 0;
  }

  /// Returns the specification of an object; empty if it contradicts itself.
  static Optional<PriorityLevelSpec> of(ObjectValue object) {
    String name = object.text("metadata", "name").orElse("");
    String uid = object.text("metadata", "uid").orElse("");
    Optional<ObjectValue> exempt = object.object("spec", "exempt");
    Optional<ObjectValue> limited = object.object("spec", "limited");
    if (name.equals(EXEMPT)) {
      return exempt.map(
          spec ->
              new PriorityLevelSpec(
                  name,
                  uid,
                  /* exempt= */ true,
                  number(spec, "nominalConcurrencyShares", 0),
                  number(spec, "lendablePercent", 0),
                  Optional.empty(),
                  Optional.empty()));
    }
    return limited.map(
        spec ->
            new PriorityLevelSpec(
                name,
                uid,
                /* exempt= */ false,
                number(spec, "nominalConcurrencyShares", DEFAULT_SHARES),
                number(spec, "lendablePercent", 0),
                spec.integer("borrowingLimitPercent").map(Math::toIntExact),
                spec.object("limitResponse", "queuing").map(PriorityLevelSpec::queuing)));
  }

  private static Queuing queuing(ObjectValue spec) {
    return new Queuing(
        Math.min(number(spec, "queues", 64), MAX_QUEUES),
        number(spec, "queueLengthLimit", 50),
        number(spec, "handSize", 8));
  }

  private static int number(ObjectValue object, String field, long whenAbsent) {
    return Math.toIntExact(object.integer(field).orElse(whenAbsent));
  }
}
