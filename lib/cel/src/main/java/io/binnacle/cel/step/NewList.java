package io.binnacle.cel.step;

import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Creates a list.
///
/// @param optionals the positions of the elements that are left out if they have no value, written
///   `[?a]`
public record NewList(List<Step> elements, Set<Integer> optionals) implements Step {
  private static final int COST = 10;

  @Override
  public CelValue evaluate(Frame frame) {
    CelValue list = list(frame);
    frame.charge(COST);
    return list;
  }

  private CelValue list(Frame frame) {
    List<CelValue> values = new ArrayList<>(elements.size());
    for (int i = 0; i < elements.size(); i++) {
      CelValue value = elements.get(i).evaluate(frame);
      if (value instanceof CelError) {
        return value;
      }
      if (!optionals.contains(i)) {
        values.add(value);
      } else if (!(value instanceof CelOptional optional)) {
        return new CelError(
            "cannot initialize optional list element from non-optional value " + value);
      } else if (optional.hasValue()) {
        values.add(optional.value());
      }
    }
    return CelList.of(values);
  }
}
