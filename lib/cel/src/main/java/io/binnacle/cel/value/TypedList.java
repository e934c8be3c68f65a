package io.binnacle.cel.value;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A JSON list with a schema, followed by the elements that an expression added to it.
class TypedList extends CelList {
  private final ListValue items;
  private final List<CelValue> added;
  private final ValueSchema schema;

  /// @param schema the schema of the list
  TypedList(ListValue items, List<CelValue> added, ValueSchema schema) {
    this.items = items;
    this.added = added;
    this.schema = schema;
  }

  ListValue items() {
    return items;
  }

  List<CelValue> added() {
    return added;
  }

  ValueSchema schema() {
    return schema;
  }

  /// Returns the list as JSON; empty if an expression added elements to it.
  Optional<Value> json() {
    return added.isEmpty() ? Optional.of(items) : Optional.empty();
  }

  @Override
  public int size() {
    return items.size() + added.size();
  }

  @Override
  public CelValue get(int index) {
    return index < items.size()
        ? schema.elementSchema().toCelValue(items.get(index))
        : schema.elementSchema().convertAdded(added.get(index - items.size()));
  }

  @Override
  public CelValue at(CelValue index, int position) {
    return index instanceof CelInt ? get(position) : new CelError("unsupported index: " + index);
  }

  @Override
  public CelValue equalTo(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    if (size() != list.size()) {
      return CelBool.FALSE;
    }
    for (int i = 0; i < size(); i++) {
      CelValue equal = get(i).equalTo(list.get(i));
      if (equal != CelBool.TRUE) {
        return equal;
      }
    }
    return CelBool.TRUE;
  }

  @Override
  public CelValue contains(CelValue value) {
    CelValue result = CelBool.FALSE;
    for (int i = 0; i < size(); i++) {
      CelValue equal = get(i).equalTo(value);
      if (equal == CelBool.TRUE) {
        return equal;
      }
      if (result == CelBool.FALSE && equal instanceof CelError) {
        result = equal;
      }
    }
    return result;
  }

  @Override
  public CelValue plus(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    List<CelValue> more = new ArrayList<>(added);
    for (int i = 0; i < list.size(); i++) {
      more.add(list.get(i));
    }
    return new TypedList(items, more, schema);
  }
}
