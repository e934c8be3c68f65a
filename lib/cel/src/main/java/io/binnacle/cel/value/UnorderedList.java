package io.binnacle.cel.value;

import java.util.ArrayList;
import java.util.List;

/// A list with `x-kubernetes-list-type` `set` or `map`, as Kubernetes compares and extends it since
/// 1.37: elements are identified by their CEL values, not by their JSON. `==` ignores their order.
/// `+` appends only new elements: a set keeps those that it has, and a map replaces them.
final class UnorderedList extends CelList {
  private static final CelError NOT_SCALAR =
      new CelError("listSet operations are only supported on lists of scalar values");

  private final CelList elements;
  private final ValueSchema schema;

  /// @param schema the schema of the list
  UnorderedList(CelList elements, ValueSchema schema) {
    this.elements = elements;
    this.schema = schema;
  }

  @Override
  public int size() {
    return elements.size();
  }

  @Override
  public CelValue get(int index) {
    return elements.get(index);
  }

  @Override
  public CelValue equalTo(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    if (size() != list.size()) {
      return CelBool.FALSE;
    }
    if (hasUnsupported(this)) {
      return NOT_SCALAR;
    }
    ElementIndex index = ElementIndex.byValue(this, schema);
    CelValue result =
        Outcomes.whileTrue(
            size(), i -> isUnsupported(list.get(i)) ? NOT_SCALAR : index.hasEqual(list.get(i)));
    return result == CelBool.TRUE ? CelBool.of(index.isCoveredBy(list)) : result;
  }

  @Override
  public CelValue plus(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    if (hasUnsupported(this) || hasUnsupported(list)) {
      return NOT_SCALAR;
    }
    List<CelValue> merged = new ArrayList<>(ElementIndex.elements(this).toList());
    ElementIndex.byValue(this, schema).merge(list, merged);
    return new UnorderedList(CelList.of(merged), schema);
  }

  private boolean hasUnsupported(CelList list) {
    return ElementIndex.elements(list).anyMatch(this::isUnsupported);
  }

  private boolean isUnsupported(CelValue element) {
    return schema.kind() == ValueSchema.Kind.SET
        && (element instanceof CelList || element instanceof CelMap);
  }
}
