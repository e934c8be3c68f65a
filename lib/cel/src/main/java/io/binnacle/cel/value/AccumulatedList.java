package io.binnacle.cel.value;

import java.util.ArrayList;
import java.util.List;

/// The list that a comprehension fills. As in cel-go, `+` changes this list and returns it instead
/// of making a new one. So if `cel.bind` binds `x` to an empty list, `x + [1]` changes `x`.
/// Confined to one evaluation.
public final class AccumulatedList extends CelList {
  private final List<CelValue> values = new ArrayList<>();

  @Override
  public int size() {
    return values.size();
  }

  @Override
  public CelValue get(int index) {
    return values.get(index);
  }

  @Override
  public CelValue plus(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    int more = list.size();
    for (int i = 0; i < more; i++) {
      values.add(list.get(i));
    }
    return this;
  }

  @Override
  public boolean isZero() {
    return values.isEmpty();
  }

  /// Returns an immutable list with the same elements. This list must not change afterwards, since
  /// the two share them.
  public CelList toImmutable() {
    return CelList.of(values);
  }
}
