package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Computes the field set of an object, as `TypedValue.ToFieldSet` of structured-merge-diff does:
/// the paths of its leaves, list items and map members.
final class FieldSetWalker {
  private FieldSetWalker() {}

  static FieldSet toFieldSet(TypeDef type, Value value) throws SchemaMismatchException {
    FieldSet.Builder set = new FieldSet.Builder();
    collect(type, value, set);
    return set.build();
  }

  /// Collects the fields below a value and returns whether the value is a leaf itself.
  private static boolean collect(TypeDef type, Value value, FieldSet.Builder set)
      throws SchemaMismatchException {
    return switch (type.resolve(value)) {
      case TypeDef.ScalarDef _ -> true;
      case TypeDef.ListDef list -> {
        if (!list.atomic() && value instanceof ListValue items) {
          collectItems(list, items, set);
        }
        yield list.atomic();
      }
      case TypeDef.MapDef map -> {
        if (!map.atomic() && value instanceof ObjectValue object) {
          collectMembers(map, object, set);
        }
        yield map.atomic();
      }
      case TypeDef.UntypedDef _ -> throw new IllegalStateException("unresolved untyped value");
    };
  }

  private static void collectMembers(TypeDef.MapDef map, ObjectValue object, FieldSet.Builder set)
      throws SchemaMismatchException {
    for (int i = 0; i < object.size(); i++) {
      String name = object.nameAt(i);
      TypeDef type = map.member(name);
      if (type == null) {
        throw new SchemaMismatchException("field not declared in schema");
      }
      Value value = object.valueAt(i);
      FieldSet.Builder below = new FieldSet.Builder();
      boolean leaf = collect(type, value, below);
      PathElement element = map.pathElementOf(name);
      if (leaf || map.field(name) == null || isEmpty(value)) {
        set.addMember(element);
      }
      set.addBelow(element, below.build());
    }
  }

  private static boolean isEmpty(Value value) {
    return value == NullValue.NULL || (value instanceof ObjectValue object && object.isEmpty());
  }

  private static void collectItems(TypeDef.ListDef list, ListValue items, FieldSet.Builder set)
      throws SchemaMismatchException {
    List<PathElement> elements = new ArrayList<>(items.size());
    TreeMap<PathElement, Boolean> duplicated = new TreeMap<>();
    for (Value item : items) {
      PathElement element = list.pathElementOf(item);
      elements.add(element);
      duplicated.merge(element, false, (_, _) -> true);
    }
    for (int i = 0; i < elements.size(); i++) {
      PathElement element = elements.get(i);
      set.addMember(element);
      if (!duplicated.getOrDefault(element, false)) {
        FieldSet.Builder below = new FieldSet.Builder();
        collect(list.element(), items.get(i), below);
        set.addBelow(element, below.build());
      }
    }
  }
}
