package io.binnacle.cel.value;

import java.util.List;

/// A list. An element is an error if it comes from an object and does not fit its schema.
public abstract non-sealed class CelList implements CelValue {
  public static final CelList EMPTY = of(List.of());

  /// Returns a list of these values.
  public static CelList of(List<CelValue> values) {
    return new ValueList(values);
  }

  public abstract int size();

  public abstract CelValue get(int index);

  /// Returns the element at an index. Some lists refuse indexes that are not integers.
  ///
  /// @param index the index as the expression has it: a number of any type
  /// @param position the same index as an integer, which is within the list
  public CelValue at(CelValue index, int position) {
    return get(position);
  }

  @Override
  public String typeName() {
    return "list";
  }

  @Override
  public CelValue equalTo(CelValue other) {
    if (!(other instanceof CelList list) || size() != list.size()) {
      return CelBool.FALSE;
    }
    for (int i = 0; i < size(); i++) {
      if (CelValue.equal(get(i), list.get(i)) == CelBool.FALSE) {
        return CelBool.FALSE;
      }
    }
    return CelBool.TRUE;
  }

  @Override
  public CelValue contains(CelValue value) {
    for (int i = 0; i < size(); i++) {
      if (value.equalTo(get(i)) == CelBool.TRUE) {
        return CelBool.TRUE;
      }
    }
    return CelBool.FALSE;
  }

  @Override
  public CelValue plus(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    if (size() == 0) {
      return other;
    }
    return list.size() == 0 ? this : new ConcatenatedList(this, list);
  }

  @Override
  public long length() {
    return size();
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("[");
    for (int i = 0; i < size(); i++) {
      text.append(i == 0 ? "" : ", ").append(get(i));
    }
    return text.append(']').toString();
  }

  private static final class ValueList extends CelList {
    private final List<CelValue> values;

    private ValueList(List<CelValue> values) {
      this.values = values;
    }

    @Override
    public int size() {
      return values.size();
    }

    @Override
    public CelValue get(int index) {
      return values.get(index);
    }

    @Override
    public boolean isZero() {
      return values.isEmpty();
    }
  }
}
