package io.binnacle.cel.value;

import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
    if (isSetOfCollections(this)) {
      return NOT_SCALAR;
    }
    Map<Object, Integer> positions = positions();
    Set<Integer> matched = new HashSet<>();
    for (int i = 0; i < list.size(); i++) {
      CelValue element = list.get(i);
      if (isSet() && isCollection(element)) {
        return NOT_SCALAR;
      }
      Integer position = positions.get(identity(element));
      if (position == null) {
        return CelBool.FALSE;
      }
      CelValue isEqual = isSet() ? CelBool.TRUE : get(position).equalTo(element);
      if (isEqual != CelBool.TRUE) {
        return isEqual;
      }
      matched.add(position);
    }
    return CelBool.of(matched.size() == positions.size());
  }

  @Override
  public CelValue plus(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    if (isSetOfCollections(this) || isSetOfCollections(list)) {
      return NOT_SCALAR;
    }
    Map<Object, Integer> positions = positions();
    List<CelValue> merged = new ArrayList<>(size());
    for (int i = 0; i < size(); i++) {
      merged.add(get(i));
    }
    for (int i = 0; i < list.size(); i++) {
      CelValue element = list.get(i);
      Object identity = identity(element);
      // Upstream appends a new key of a map as often as the other list has it.
      Integer position =
          isSet() ? positions.putIfAbsent(identity, merged.size()) : positions.get(identity);
      if (position == null) {
        merged.add(element);
      } else if (!isSet()) {
        merged.set(position, element);
      }
    }
    return new UnorderedList(CelList.of(merged), schema);
  }

  private boolean isSet() {
    return schema.kind() == ValueSchema.Kind.SET;
  }

  private boolean isSetOfCollections(CelList list) {
    for (int i = 0; isSet() && i < list.size(); i++) {
      if (isCollection(list.get(i))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isCollection(CelValue value) {
    return value instanceof CelList || value instanceof CelMap;
  }

  private Map<Object, Integer> positions() {
    Map<Object, Integer> positions = HashMap.newHashMap(size());
    for (int i = 0; i < size(); i++) {
      positions.put(identity(get(i)), i);
    }
    return positions;
  }

  private Object identity(CelValue element) {
    if (isSet()) {
      return plain(element);
    }
    List<Object> keys =
        schema.listMapKeys().stream().map(name -> plain(key(element, name))).toList();
    return keys.size() == 1 ? keys.getFirst() : keys;
  }

  private static CelValue key(CelValue element, String name) {
    CelValue field = new CelString(EscapedName.of(name).orElse(name));
    CelValue key = element instanceof CelMap map ? map.find(field) : CelNull.NULL;
    return key instanceof CelError ? CelNull.NULL : key;
  }

  /// Returns a comparable key for a scalar, so that a hash map stays fast if their hashes collide.
  private static Object plain(CelValue value) {
    return switch (value) {
      case CelString(String text) -> text;
      case CelInt(long number) -> number;
      case CelDouble(double number) -> number;
      case CelBytes(Bytes bytes) -> bytes;
      case CelDuration(long nanos) -> Duration.ofNanos(nanos);
      case CelTimestamp(long seconds, int nanos, int offset) ->
          Instant.ofEpochSecond(seconds, nanos) + " " + offset;
      default -> value;
    };
  }
}
