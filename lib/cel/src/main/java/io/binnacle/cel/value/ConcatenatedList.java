package io.binnacle.cel.value;

/// Two lists as one, without copying them.
final class ConcatenatedList extends CelList {
  private final CelList head;
  private final CelList tail;
  private final int size;

  ConcatenatedList(CelList head, CelList tail) {
    this.head = head;
    this.tail = tail;
    size = head.size() + tail.size();
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public CelValue get(int index) {
    return index < head.size() ? head.get(index) : tail.get(index - head.size());
  }

  @Override
  public CelValue at(CelValue index, int position) {
    // Upstream passes the index on as an integer, which both lists accept.
    return get(position);
  }

  /// Compares element by element. If some elements cannot be compared and all others are equal,
  /// returns the first error.
  @Override
  public CelValue equalTo(CelValue other) {
    if (!(other instanceof CelList list) || size != list.size()) {
      return CelBool.FALSE;
    }
    CelValue result = CelBool.TRUE;
    for (int i = 0; i < size; i++) {
      CelValue equal = CelValue.equal(get(i), list.get(i));
      if (equal == CelBool.FALSE) {
        return CelBool.FALSE;
      }
      if (result == CelBool.TRUE && equal instanceof CelError) {
        result = equal;
      }
    }
    return result;
  }

  @Override
  public CelValue contains(CelValue value) {
    CelValue inHead = head.contains(value);
    if (inHead == CelBool.TRUE) {
      return inHead;
    }
    CelValue inTail = tail.contains(value);
    return inTail != CelBool.TRUE && inHead instanceof CelError ? inHead : inTail;
  }
}
