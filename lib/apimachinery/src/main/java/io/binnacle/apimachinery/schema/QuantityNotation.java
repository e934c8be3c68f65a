package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.value.ListRewriter;
import io.binnacle.apimachinery.value.ObjectRewriter;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Finds the quantities that a client wrote in another notation than the stored one, such as `0.5`
/// for `500m`. Upstream's field manager compares the items of an atomic list as Go structs, where a
/// quantity keeps its notation, so such a quantity changes the list. Pure.
public final class QuantityNotation {
  private QuantityNotation() {}

  /// Returns an object with the notation that the client used for the quantities in atomic lists.
  ///
  /// @param object a normalized object
  /// @param sent the document from which the object was decoded
  public static ObjectValue restoreInAtomicLists(
      ObjectValue object, ObjectValue sent, StructSchema schema) {
    return (ObjectValue) restore(object, sent, schema, /* isInAtomicList= */ false);
  }

  private static Value restore(Value value, Value sent, Schema schema, boolean isInAtomicList) {
    if (Subtrees.isSame(value, sent)) {
      return value;
    }
    return switch (schema) {
      case ScalarSchema(ScalarType type)
          when isInAtomicList && type == ScalarType.QUANTITY && value instanceof TextValue text ->
          asSent(text, sent);
      case ListSchema list
          when value instanceof ListValue items
              && sent instanceof ListValue sentItems
              && items.size() == sentItems.size() -> {
        boolean isAtomic = isInAtomicList || list.mapKeys().isEmpty();
        ListRewriter restored = new ListRewriter(items);
        for (int i = 0; i < items.size(); i++) {
          restored.set(i, restore(items.get(i), sentItems.get(i), list.element(), isAtomic));
        }
        yield restored.build();
      }
      case StructSchema _, MapSchema _
          when value instanceof ObjectValue object && sent instanceof ObjectValue sentObject ->
          restoreMembers(object, sentObject, schema, isInAtomicList);
      default -> value;
    };
  }

  private static ObjectValue restoreMembers(
      ObjectValue object, ObjectValue sent, Schema schema, boolean isInAtomicList) {
    ObjectRewriter restored = new ObjectRewriter(object);
    for (int i = 0; i < object.size(); i++) {
      String name = object.nameAt(i);
      Value member = object.valueAt(i);
      Optional<Schema> type =
          schema instanceof MapSchema map
              ? Optional.of(map.value())
              : ((StructSchema) schema).field(name).map(Field::schema);
      restored.append(
          name,
          type.isPresent()
              ? restore(member, sent.get(name).orElse(member), type.get(), isInAtomicList)
              : member);
    }
    return restored.build();
  }

  private static Value asSent(TextValue normalized, Value sent) {
    String text =
        switch (sent) {
          case TextValue(String given) -> given.strip();
          case NumberValue number -> number.toString();
          default -> normalized.text();
        };
    return QuantityText.isHeldAlike(text, normalized.text()) ? normalized : new TextValue(text);
  }
}
