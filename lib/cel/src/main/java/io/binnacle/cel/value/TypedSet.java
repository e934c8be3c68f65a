package io.binnacle.cel.value;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A list with `x-kubernetes-list-type: set`: `==` ignores the order of its elements, and `+` adds
/// only elements that it does not have yet.
final class TypedSet extends TypedList {
  TypedSet(ListValue items, List<CelValue> added, ValueSchema schema) {
    super(items, added, schema);
  }

  private Set<Object> elements() {
    Set<Object> elements = HashSet.newHashSet(size());
    items().forEach(item -> elements.add(comparisonKey(item)));
    added().forEach(item -> elements.add(comparisonKey(item)));
    return elements;
  }

  /// Returns a key that is the same for equal elements. Like upstream, compares strings, numbers
  /// and booleans; anything else, such as a date, never equals another element.
  private static Object comparisonKey(Value value) {
    return switch (value) {
      case TextValue(String text) -> text;
      case NumberValue.IntegerNumber(long number) -> number;
      case NumberValue.FloatNumber number -> number.number();
      case BoolValue flag -> flag.flag();
      default -> new Object();
    };
  }

  private static Object comparisonKey(CelValue value) {
    return switch (value) {
      case CelString(String text) -> text;
      case CelInt(long number) -> number;
      case CelDouble(double number) -> number;
      case CelBool flag -> flag == CelBool.TRUE;
      default -> new Object();
    };
  }

  @Override
  public CelValue equalTo(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    if (size() != list.size()) {
      return CelBool.FALSE;
    }
    Set<Object> elements = elements();
    for (int i = 0; i < list.size(); i++) {
      if (!elements.contains(comparisonKey(list.get(i)))) {
        return CelBool.FALSE;
      }
    }
    return CelBool.TRUE;
  }

  @Override
  public CelValue plus(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    List<CelValue> more = new ArrayList<>(added());
    Set<Object> elements = elements();
    for (int i = 0; i < list.size(); i++) {
      if (elements.add(comparisonKey(list.get(i)))) {
        more.add(list.get(i));
      }
    }
    return new TypedSet(items(), more, schema());
  }
}
