package io.binnacle.tck.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks whether a history of calls on one register is linearizable: whether there is an order of
/// the calls that their times allow and in which a register would have returned the same results.
/// Uses the algorithm of Wing and Gong, and visits no search state twice.
final class LinearizabilityChecker {

  /// The effect of a call on the register, whose state is a value or empty.
  sealed interface Action {
    /// Returned the state `seen`.
    record Read(Optional<String> seen) implements Action {}

    /// Set the state to `value`.
    record Write(Optional<String> value) implements Action {}

    /// Replaced the state `found` by `value`.
    record Swap(Optional<String> found, Optional<String> value) implements Action {}
  }

  /// A call.
  ///
  /// @param invoked when it began
  /// @param returned when it was answered
  /// @param known whether it certainly took effect; a call whose outcome is unknown may take effect
  ///   at any time after it began, or never
  record Call(long invoked, long returned, boolean known, Action action) {
    static Call of(long invoked, long returned, Action action) {
      return new Call(invoked, returned, /* known= */ true, action);
    }

    static Call unknown(long invoked, Action action) {
      return new Call(invoked, Long.MAX_VALUE, /* known= */ false, action);
    }
  }

  private record SearchState(BitSet done, Optional<String> state) {}

  private LinearizabilityChecker() {}

  static boolean isLinearizable(List<Call> history) {
    List<Call> calls = new ArrayList<>(history);
    calls.sort(Comparator.comparingLong(Call::invoked));
    Set<SearchState> visited = new HashSet<>();
    Deque<SearchState> open = new ArrayDeque<>();
    open.push(new SearchState(new BitSet(), Optional.empty()));
    while (!open.isEmpty()) {
      SearchState current = open.pop();
      if (!visited.add(current)) {
        continue;
      }
      if (isComplete(calls, current.done())) {
        return true;
      }
      // A call may come next unless another one was answered before it began.
      long firstReturn = Long.MAX_VALUE;
      for (int i = current.done().nextClearBit(0);
          i < calls.size() && calls.get(i).invoked() <= firstReturn;
          i = current.done().nextClearBit(i + 1)) {
        Call call = calls.get(i);
        Optional<Optional<String>> after = apply(call.action(), current.state());
        if (after.isPresent()) {
          BitSet done = (BitSet) current.done().clone();
          done.set(i);
          open.push(new SearchState(done, after.get()));
        }
        firstReturn = Math.min(firstReturn, call.returned());
      }
    }
    return false;
  }

  private static boolean isComplete(List<Call> calls, BitSet done) {
    for (int i = done.nextClearBit(0); i < calls.size(); i = done.nextClearBit(i + 1)) {
      if (calls.get(i).known()) {
        return false;
      }
    }
    return true;
  }

  /// Returns the state after an action; empty if a register could not have returned its result.
  private static Optional<Optional<String>> apply(Action action, Optional<String> state) {
    return switch (action) {
      case Action.Read read -> read.seen().equals(state) ? Optional.of(state) : Optional.empty();
      case Action.Write write -> Optional.of(write.value());
      case Action.Swap swap ->
          swap.found().equals(state) ? Optional.of(swap.value()) : Optional.empty();
    };
  }
}
