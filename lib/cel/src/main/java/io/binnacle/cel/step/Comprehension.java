package io.binnacle.cel.step;

import io.binnacle.cel.value.AccumulatedList;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.CreatedMap;
import java.util.List;

/// A comprehension: a loop over a list or a map, to which `all`, `map` and similar macros expand.
/// `cel.bind` expands to one without iterations.
///
/// @param range the list or the map to loop over
/// @param accumulatorSlot the slot of the accumulator, which holds the result so far
/// @param firstSlot the slot of the first loop variable
/// @param secondSlot the slot of the second loop variable; -1 if there is none
/// @param condition whether the loop goes on
/// @param loopStep computes the next value of the accumulator
/// @param result computes the result from the last value of the accumulator
public record Comprehension(
    Step range,
    int accumulatorSlot,
    int firstSlot,
    int secondSlot,
    Step condition,
    Step loopStep,
    Step result)
    implements Step {

  /// Reads the accumulator. Like upstream, computes its first value only when it is read, so that a
  /// name that `cel.bind` binds costs nothing if it is not used.
  public record Accumulator(int slot, Step start) implements Step {
    @Override
    public CelValue evaluate(Frame frame) {
      CelValue current = frame.local(slot);
      if (current != null) {
        return current;
      }
      CelValue value =
          switch (start.evaluate(frame)) {
            case CelList list when list.size() == 0 -> new AccumulatedList();
            case CelMap map when map.size() == 0 -> CreatedMap.accumulator();
            case CelValue other -> other;
          };
      frame.setLocal(slot, value);
      return value;
    }
  }

  @Override
  public CelValue evaluate(Frame frame) {
    CelValue values = range.evaluate(frame);
    if (values instanceof CelError) {
      return values;
    }
    List<CelValue> keys;
    int size;
    switch (values) {
      case CelList list -> {
        keys = List.of();
        size = list.size();
      }
      case CelMap map -> {
        keys = map.keys();
        size = keys.size();
      }
      default -> {
        return new CelError(
            secondSlot < 0
                ? "got '" + GoTypes.of(values) + "', expected iterable type"
                : "unsupported comprehension range type: " + GoTypes.of(values));
      }
    }
    frame.setLocal(accumulatorSlot, null);
    for (int i = 0; i < size; i++) {
      setVariables(values, keys, i, frame);
      // Like upstream, goes on if the condition is an error.
      if (condition.evaluate(frame) == CelBool.FALSE) {
        break;
      }
      frame.setLocal(accumulatorSlot, loopStep.evaluate(frame));
      if (frame.countIterationAndCheckInterrupt()) {
        return new CelError("operation interrupted");
      }
    }
    return result(frame);
  }

  private void setVariables(CelValue values, List<CelValue> keys, int index, Frame frame) {
    if (values instanceof CelList list) {
      frame.setLocal(firstSlot, secondSlot < 0 ? list.get(index) : new CelInt(index));
      if (secondSlot >= 0) {
        frame.setLocal(secondSlot, list.get(index));
      }
    } else if (values instanceof CelMap map) {
      frame.setLocal(firstSlot, keys.get(index));
      if (secondSlot >= 0) {
        frame.setLocal(secondSlot, map.get(keys.get(index)));
      }
    }
  }

  private CelValue result(Frame frame) {
    return switch (result.evaluate(frame)) {
      case AccumulatedList list -> list.toImmutable();
      case CreatedMap map when map.isAccumulator() -> map.toImmutable();
      case CelValue other -> other;
    };
  }
}
