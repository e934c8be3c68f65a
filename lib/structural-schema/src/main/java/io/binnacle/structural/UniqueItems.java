package io.binnacle.structural;

import io.binnacle.spi.value.NumberValue;
import java.util.function.UnaryOperator;
import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.FieldErrorList;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.ValuePath.Notation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds duplicates in lists of type `set`, and duplicate keys in lists of type `map`, as
/// upstream's `ValidateListSetsAndMaps`. Confined to one call.
final class UniqueItems {
  private final ValuePath path = new ValuePath();
  private final FieldErrorList errors;

  private UniqueItems(List<FieldError> errors) {
    this.errors = new FieldErrorList(errors);
  }

  static List<FieldError> errors(ObjectValue object, SchemaNode schema) {
    return errorsInChanges(object, ObjectValue.empty(), schema);
  }

  /// Leaves out the [subtrees][Subtrees] that the object shares with `old`.
  static List<FieldError> errorsInChanges(ObjectValue object, ObjectValue old, SchemaNode schema) {
    if (!schema.has(SchemaNode.HAS_UNIQUE_ITEMS)) {
      return List.of();
    }
    List<FieldError> errors = new ArrayList<>();
    new UniqueItems(errors).check(object, old, schema);
    return errors;
  }

  private void check(Value value, Value old, @Nullable SchemaNode schema) {
    if (schema == null || !schema.has(SchemaNode.HAS_UNIQUE_ITEMS) || Subtrees.isSame(value, old)) {
      return;
    }
    if (value instanceof ObjectValue object) {
      for (int i = 0; i < object.size(); i++) {
        String name = object.nameAt(i);
        SchemaNode property = schema.property(name);
        path.enterMember(name, /* isProperty= */ property != null);
        check(
            object.valueAt(i),
            Subtrees.memberCounterpart(object, i, old),
            property == null ? schema.additional() : property);
        path.leave();
      }
    } else if (value instanceof ListValue list) {
      if (schema.has(SchemaNode.SET)) {
        reportDuplicates(list.items(), UnaryOperator.identity());
      } else if (schema.has(SchemaNode.LIST_MAP)) {
        checkKeys(list, schema.mapKeys());
      }
      for (int i = 0; i < list.size(); i++) {
        path.enterItem(i);
        check(list.get(i), Subtrees.itemCounterpart(list, i, old), schema.items());
        path.leave();
      }
    }
  }

  private void checkKeys(ListValue list, List<String> names) {
    List<Value> keys = new ArrayList<>(list.size());
    for (int i = 0; i < list.size(); i++) {
      Value item = list.get(i);
      if (item != NullValue.NULL && !(item instanceof ObjectValue)) {
        errors.add(
            FieldError.invalid(
                at(i),
                GoValues.errorText(item),
                "must be an object for an array of list-type map"));
        return;
      }
      ObjectValue.Builder key = ObjectValue.builder(names.size());
      if (item instanceof ObjectValue object) {
        names.forEach(name -> object.get(name).ifPresent(value -> key.put(name, value)));
      }
      keys.add(key.build());
    }
    reportDuplicates(keys, key -> names.size() == 1 ? numberOrWhole(key) : key);
  }

  /// Upstream compares a single key by its type too, so that `1` differs from `1.0`.
  private static Value numberOrWhole(Value key) {
    return key instanceof ObjectValue object
            && !object.isEmpty()
            && object.valueAt(0) instanceof NumberValue number
        ? number
        : key;
  }

  /// Reports each value that occurs more than once, where it occurs for the second time.
  ///
  /// @param compared returns the part of a value that is compared
  private void reportDuplicates(List<Value> values, UnaryOperator<Value> compared) {
    if (values.size() < 2) {
      return;
    }
    Map<Object, Integer> counts = HashMap.newHashMap(values.size());
    for (int i = 0; i < values.size(); i++) {
      if (counts.merge(HashKeys.of(compared.apply(values.get(i))), 1, Integer::sum) == 2
          && errors.hasRoom()) {
        errors.add(FieldError.duplicate(at(i), GoValues.errorText(values.get(i))));
      }
    }
  }

  private String at(int index) {
    path.enterItem(index);
    String text = path.text(Notation.FIELD_PATH);
    path.leave();
    return text;
  }
}
