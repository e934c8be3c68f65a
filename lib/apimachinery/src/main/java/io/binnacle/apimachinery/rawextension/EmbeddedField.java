package io.binnacle.apimachinery.rawextension;

import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.value.ListRewriter;
import io.binnacle.apimachinery.value.ObjectRewriter;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// A field of the type `RawExtension`. Below a list, it has a value in each item.
///
/// @param path the names of `steps`, with dots between them
record EmbeddedField(String path, List<Field> steps, boolean isInAtomicList) {
  static EmbeddedField of(StructSchema root, String path) {
    List<Field> steps = new ArrayList<>();
    boolean isInAtomicList = false;
    Schema type = root;
    for (String name : path.split("\\.", -1)) {
      steps.add(((StructSchema) type).field(name).orElseThrow());
      type = steps.getLast().schema();
      if (type instanceof ListSchema list) {
        isInAtomicList |= list.mapKeys().isEmpty();
        type = list.element();
      }
    }
    return new EmbeddedField(path, List.copyOf(steps), isInAtomicList);
  }

  /// Returns whether this is the field at a path, or lies below it.
  boolean isWithin(String parent) {
    return path.equals(parent) || path.startsWith(parent + ".");
  }

  List<Value> valuesIn(ObjectValue object) {
    List<Value> values = new ArrayList<>();
    replaceIn(
        object,
        value -> {
          values.add(value);
          return value;
        });
    return values;
  }

  /// Unlike [ObjectValue#with], also replaces a value by an equal one, whose order may differ.
  ObjectValue replaceIn(ObjectValue object, UnaryOperator<Value> change) {
    return (ObjectValue) replace(object, 0, change);
  }

  private Value replace(Value value, int depth, UnaryOperator<Value> change) {
    if (depth == steps.size()) {
      return change.apply(value);
    }
    return switch (value) {
      case ListValue list -> {
        ListRewriter items = new ListRewriter(list);
        for (int i = 0; i < list.size(); i++) {
          items.set(i, replace(list.get(i), depth, change));
        }
        yield items.build();
      }
      case ObjectValue object -> {
        ObjectRewriter members = new ObjectRewriter(object);
        int position = object.positionOf(steps.get(depth).name());
        for (int i = 0; i < object.size(); i++) {
          Value member = object.valueAt(i);
          members.append(
              object.nameAt(i), i == position ? replace(member, depth + 1, change) : member);
        }
        yield members.build();
      }
      default -> value;
    };
  }
}
