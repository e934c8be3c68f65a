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
    return other instanceof CelList list && size == list.size()
        ? Outcomes.and(size, i -> CelValue.equal(get(i), list.get(i)))
        : CelBool.FALSE;
  }

  @Override
  public CelValue contains(CelValue value) {
    return Outcomes.or(2, half -> (half == 0 ? head : tail).contains(value));
  }
}
