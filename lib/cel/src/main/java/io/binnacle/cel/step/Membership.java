package io.binnacle.cel.step;

import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelDouble;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelUint;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.CreatedMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// `value in [...]` with a constant list. Like upstream, costs nothing.
///
/// @param elements a map with the list's elements as keys; the list itself if it has doubles, since
///   a map does not find them by equal integers
public record Membership(Step value, CelValue elements) implements Step {

  /// Returns the step for a list; empty if the list has elements for which upstream calls `in` like
  /// any other function.
  public static Optional<Step> of(Step value, CelList list) {
    if (list.size() == 0) {
      return Optional.of(new Constant(CelBool.FALSE));
    }
    Map<CelValue, CelValue> keys = HashMap.newHashMap(list.size());
    boolean hasDoubles = false;
    for (int i = 0; i < list.size(); i++) {
      CelValue element = list.get(i);
      switch (element) {
        case CelBool _, CelInt _, CelString _, CelUint _ -> keys.put(element, CelBool.TRUE);
        case CelDouble _ -> hasDoubles = true;
        default -> {
          return Optional.empty();
        }
      }
    }
    return Optional.of(new Membership(value, hasDoubles ? list : CreatedMap.of(keys)));
  }

  @Override
  public CelValue evaluate(Frame frame) {
    CelValue searched = value.evaluate(frame);
    return searched instanceof CelError ? searched : elements.contains(searched);
  }
}
