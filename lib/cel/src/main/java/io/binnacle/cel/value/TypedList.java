package io.binnacle.cel.value;

import static io.binnacle.cel.value.ElementIndex.elements;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A JSON list with a schema, followed by the elements that an expression added to it. If its
/// `x-kubernetes-list-type` is `set` or `map`, `==` ignores the order of the elements. `+` then
/// adds only new elements: a set keeps those that it has, and a map replaces them.
final class TypedList extends CelList {
  private final ListValue items;
  private final List<CelValue> added;
  private final ValueSchema schema;

  /// @param schema the schema of the list
  TypedList(ListValue items, List<CelValue> added, ValueSchema schema) {
    this.items = items;
    this.added = added;
    this.schema = schema;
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
    if (schema.hasCelElements() && isSet()) {
      return new UnorderedList(this, schema).equalTo(list);
    }
    if (size() != list.size()) {
      return CelBool.FALSE;
    }
    if (schema.kind() == ValueSchema.Kind.LIST) {
      return Outcomes.whileTrue(size(), i -> get(i).equalTo(list.get(i)));
    }
    ElementIndex index = ElementIndex.byJson(this, schema, items, added);
    CelValue result = Outcomes.whileTrue(size(), i -> index.hasEqual(list.get(i)));
    return result == CelBool.TRUE && schema.hasCelElements()
        ? CelBool.of(index.isCoveredBy(list))
        : result;
  }

  @Override
  public CelValue contains(CelValue value) {
    return Outcomes.or(size(), i -> get(i).equalTo(value));
  }

  @Override
  public CelValue plus(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    if (schema.hasCelElements()) {
      return schema.kind() == ValueSchema.Kind.LIST
          ? CelList.of(Stream.concat(elements(this), elements(list)).toList())
          : new UnorderedList(this, schema).plus(list);
    }
    if (schema.kind() == ValueSchema.Kind.LIST) {
      return new TypedList(items, Stream.concat(added.stream(), elements(list)).toList(), schema);
    }
    // Any element of a map may be replaced, so that none stays JSON.
    List<CelValue> tail = new ArrayList<>(isSet() ? added : elements(this).toList());
    ElementIndex.byJson(this, schema, items, added).merge(list, tail);
    return new TypedList(isSet() ? items : ListValue.empty(), tail, schema);
  }

  private boolean isSet() {
    return schema.kind() == ValueSchema.Kind.SET;
  }
}
