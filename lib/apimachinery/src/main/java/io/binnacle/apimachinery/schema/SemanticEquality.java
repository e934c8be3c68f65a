package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.value.ListRewriter;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Compares objects as upstream's `apiequality.Semantic.DeepEqual` does, which compares quantities
/// and bytes by value: `2Gi` equals `2147483648`, line breaks in base64 make no difference, and an
/// empty list or map equals null. Immutable and thread-safe.
public final class SemanticEquality {
  /// The fields that are or contain values with several notations.
  private final Map<StructSchema, List<Field>> comparedByValue = new HashMap<>();

  private final StructSchema schema;

  public SemanticEquality(StructSchema schema) {
    this.schema = schema;
    findFieldsComparedByValue(schema);
  }

  /// Fills [#comparedByValue] for the structs in a type.
  ///
  /// @return whether the type is or contains values with several notations
  private boolean findFieldsComparedByValue(Schema type) {
    return switch (type) {
      case ScalarSchema(ScalarType scalar) ->
          scalar == ScalarType.QUANTITY || scalar == ScalarType.BYTES;
      case ListSchema list -> findFieldsComparedByValue(list.element());
      case MapSchema map -> findFieldsComparedByValue(map.value());
      case AnySchema _ -> false;
      case StructSchema struct -> {
        if (!comparedByValue.containsKey(struct)) {
          // Types can contain themselves.
          comparedByValue.put(struct, List.of());
          comparedByValue.put(
              struct,
              struct.fields().stream()
                  .filter(
                      field ->
                          findFieldsComparedByValue(field.schema()) || field.keepsEmptyCollection())
                  .toList());
        }
        yield !comparedByValue(struct).isEmpty();
      }
    };
  }

  private List<Field> comparedByValue(StructSchema struct) {
    return comparedByValue.getOrDefault(struct, List.of());
  }

  /// Returns whether each value of the type has one notation, so that `equals` gives the same
  /// result.
  public boolean isPlainEquality() {
    return comparedByValue(schema).isEmpty();
  }

  /// Returns the older of two objects with its values spelled as in the newer one wherever they are
  /// equal, so that the result can be compared by plain equality.
  public ObjectValue alignNotation(ObjectValue older, ObjectValue newer) {
    return alignStruct(older, newer, schema);
  }

  private ObjectValue alignStruct(ObjectValue older, ObjectValue newer, StructSchema struct) {
    ObjectValue aligned = older;
    for (Field field : comparedByValue(struct)) {
      aligned = alignMember(aligned, newer, field.name(), field.schema());
    }
    return aligned;
  }

  private ObjectValue alignMember(ObjectValue older, ObjectValue newer, String name, Schema type) {
    Optional<Value> before = older.get(name);
    Optional<Value> now = newer.get(name);
    if (before.isEmpty() || now.isEmpty()) {
      return older;
    }
    Value aligned = alignValue(before.get(), now.get(), type);
    return Subtrees.isSame(aligned, before.get()) ? older : older.with(name, aligned);
  }

  private Value alignValue(Value older, Value newer, Schema type) {
    if (Subtrees.isSame(older, newer)) {
      return older;
    }
    return switch (type) {
      case ListSchema _, MapSchema _ when isEmptyOrNull(older) && isEmptyOrNull(newer) -> newer;
      case ScalarSchema(ScalarType scalar) ->
          differsInNotationOnly(older, newer, scalar) ? newer : older;
      case StructSchema struct
          when older instanceof ObjectValue o && newer instanceof ObjectValue n ->
          alignStruct(o, n, struct);
      case ListSchema list when older instanceof ListValue o && newer instanceof ListValue n ->
          alignList(o, n, list.element());
      case MapSchema map when older instanceof ObjectValue o && newer instanceof ObjectValue n -> {
        ObjectValue aligned = o;
        for (String name : o.names()) {
          aligned = alignMember(aligned, n, name, map.value());
        }
        yield aligned;
      }
      default -> older;
    };
  }

  private static boolean isEmptyOrNull(Value value) {
    return value == NullValue.NULL || StorageRoundTrip.isEmptyCollection(value);
  }

  private ListValue alignList(ListValue older, ListValue newer, Schema element) {
    ListRewriter aligned = new ListRewriter(older);
    for (int i = 0; i < older.size() && i < newer.size(); i++) {
      aligned.set(i, alignValue(older.get(i), newer.get(i), element));
    }
    return aligned.build();
  }

  private static boolean differsInNotationOnly(Value one, Value other, ScalarType type) {
    if (one.equals(other)
        || !(one instanceof TextValue text)
        || !(other instanceof TextValue another)) {
      return false;
    }
    return type == ScalarType.BYTES
        ? sameBytes(text.text(), another.text())
        : sameAmount(text.text(), another.text());
  }

  private static boolean sameBytes(String one, String other) {
    try {
      return Base64Text.canonical(one).equals(Base64Text.canonical(other));
    } catch (IllTypedException _) {
      return false;
    }
  }

  private static boolean sameAmount(String one, String other) {
    Optional<Quantity> amount = Quantity.parse(one);
    return amount.isPresent()
        && Quantity.parse(other).filter(q -> q.compareTo(amount.get()) == 0).isPresent();
  }
}
