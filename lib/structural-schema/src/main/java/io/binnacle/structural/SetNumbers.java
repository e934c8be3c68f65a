package io.binnacle.structural;

import io.binnacle.apimachinery.schema.NumberNormalizer;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue.FloatNumber;
import io.binnacle.spi.value.NumberValue.IntegerNumber;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Normalizes the numbers of a submitted object without creating duplicates in lists of type `set`.
/// Upstream validates `1` and `1.0` as values of different Go types, and only then stores both as
/// `1`. Pure.
final class SetNumbers {
  private SetNumbers() {}

  /// Unchanged values stay the same instances.
  ///
  /// @param known a normalized object; may be empty
  static ObjectValue normalize(ObjectValue object, SchemaNode schema, ObjectValue known) {
    Value normalized = NumberNormalizer.normalize(object, known);
    return Subtrees.share((ObjectValue) restoreFloats(object, normalized, schema), object);
  }

  private static Value restoreFloats(Value sent, Value normalized, @Nullable SchemaNode schema) {
    if (schema == null || !schema.has(SchemaNode.HAS_UNIQUE_ITEMS) || sent.equals(normalized)) {
      return normalized;
    }
    if (sent instanceof ObjectValue object && normalized instanceof ObjectValue members) {
      ObjectValue.Builder result = ObjectValue.builder(object.size());
      for (int i = 0; i < object.size(); i++) {
        SchemaNode inner = schema.member(object.nameAt(i));
        result.append(
            object.nameAt(i), restoreFloats(object.valueAt(i), members.valueAt(i), inner));
      }
      return result.build();
    }
    return sent instanceof ListValue list && normalized instanceof ListValue items
        ? restoreInList(list, items, schema)
        : normalized;
  }

  private static ListValue restoreInList(ListValue sent, ListValue normalized, SchemaNode schema) {
    Set<Long> integers = new HashSet<>();
    for (Value item : sent) {
      if (schema.has(SchemaNode.SET) && item instanceof IntegerNumber(long number)) {
        integers.add(number);
      }
    }
    List<Value> items = new ArrayList<>(sent.size());
    for (int i = 0; i < sent.size(); i++) {
      items.add(
          sent.get(i) instanceof FloatNumber
                  && normalized.get(i) instanceof IntegerNumber(long number)
                  && integers.contains(number)
              ? new FloatNumber((double) number, number + ".0")
              : restoreFloats(sent.get(i), normalized.get(i), schema.items()));
    }
    return new ListValue(items);
  }
}
