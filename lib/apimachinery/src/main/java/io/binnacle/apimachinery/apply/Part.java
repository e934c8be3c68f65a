package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.Shape.Leaf;
import io.binnacle.apimachinery.apply.Shape.ListShape;
import io.binnacle.apimachinery.apply.Shape.ObjectShape;
import io.binnacle.apimachinery.apply.Shape.Property;
import io.binnacle.apimachinery.apply.VersionConverter.TypedObject;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A value seen through its shape, as a tree of parts. It hides whether those are the members of an
/// object or the items of a list. Confined to one thread.
final class Part {
  private static final Step ROOT = Step.member("");

  private final Property place;
  private final Shape shape;
  private final Value value;
  private @Nullable List<Part> parts;
  private @Nullable Map<Step, Part> itemsByStep;

  private Part(Property place, Shape shape, Value value) {
    this.place = place;
    this.shape = shape;
    this.value = value;
  }

  private static Part at(Property place, Value value) {
    return new Part(place, place.shape().of(value), value);
  }

  private static Part at(Step step, Shape shape, Value value) {
    return at(new Property(step, shape, Optional.empty(), /* isNamed= */ false), value);
  }

  static Part root(ObjectShape shape, ObjectValue object) {
    return at(ROOT, shape, object);
  }

  static Part root(TypedObject typed) {
    return root(typed.shape(), typed.object());
  }

  /// Returns the step that leads here from the parent.
  Step step() {
    return place.step();
  }

  Value value() {
    return value;
  }

  /// Returns whether the schema of the parent has this part by name.
  boolean isNamed() {
    return place.isNamed();
  }

  boolean hasShapeOf(Part other) {
    return Values.identical(shape, other.shape);
  }

  void requireDeclared() throws SchemaMismatchException {
    if (shape == Leaf.UNDECLARED) {
      throw new SchemaMismatchException(ShapeCheck.UNDECLARED);
    }
  }

  boolean hasParts() {
    return !shape.atomic()
        && (shape instanceof ObjectShape
            ? value instanceof ObjectValue object && !object.isEmpty()
            : value instanceof ListValue list && !list.isEmpty());
  }

  /// Returns the parts in the order of the value. Several items of a list can have the same step.
  List<Part> parts() throws SchemaMismatchException {
    if (parts != null) {
      return parts;
    }
    if (!hasParts()) {
      return List.of();
    }
    List<Part> found = new ArrayList<>();
    if (shape instanceof ObjectShape && value instanceof ObjectValue object) {
      for (int i = 0; i < object.size(); i++) {
        found.add(member(object, i));
      }
    } else if (shape instanceof ListShape list && value instanceof ListValue items) {
      for (Value item : items) {
        found.add(at(list.stepTo(item), list.items(), item));
      }
    }
    parts = found;
    return found;
  }

  /// Returns a member of an object that has this part's shape, which must be an [ObjectShape].
  Part member(ObjectValue object, int position) {
    return at(((ObjectShape) shape).property(object.nameAt(position)), object.valueAt(position));
  }

  /// Returns one part for each step. Items that share a step count as one, which has no parts.
  Collection<Part> distinctParts() throws SchemaMismatchException {
    return shape instanceof ListShape && parts().size() > 1 ? itemsByStep().values() : parts();
  }

  /// Returns the one of [#distinctParts] at a step; null if there is none.
  @Nullable Part find(Step step) throws SchemaMismatchException {
    if (!hasParts()) {
      return null;
    }
    if (!(shape instanceof ObjectShape members && value instanceof ObjectValue object)) {
      return itemsByStep().get(step);
    }
    Value member = step.kind() == Step.Kind.MEMBER ? object.get(step.name()).orElse(null) : null;
    return member == null ? null : at(members.property(step.name()), member);
  }

  private Map<Step, Part> itemsByStep() throws SchemaMismatchException {
    if (itemsByStep != null) {
      return itemsByStep;
    }
    Map<Step, Part> byStep = new TreeMap<>();
    Map<Step, List<Value>> shared = new TreeMap<>();
    for (Part item : parts()) {
      Part first = byStep.putIfAbsent(item.step(), item);
      if (first != null) {
        shared
            .computeIfAbsent(first.step(), _ -> new ArrayList<>(List.of(first.value)))
            .add(item.value);
      }
    }
    shared.forEach((step, items) -> byStep.put(step, at(step, Leaf.SCALAR, new ListValue(items))));
    itemsByStep = byStep;
    return byStep;
  }

  /// Returns a part with this place and shape, and another value.
  Part with(Value other) {
    return Values.identical(other, value) ? this : new Part(place, shape, other);
  }

  /// Returns the value that consists of these parts: the same instance if they are its own, and
  /// JSON's null if there are none.
  Value assemble(List<Part> others) throws SchemaMismatchException {
    if (others.equals(parts())) {
      return value;
    }
    if (others.isEmpty()) {
      return NullValue.NULL;
    }
    if (shape instanceof ListShape) {
      return new ListValue(others.stream().map(Part::value).toList());
    }
    ObjectValue.Builder object = ObjectValue.builder(others.size());
    others.forEach(member -> object.append(member.step().name(), member.value));
    return object.build();
  }

  /// Returns whether a manager that applies this part owns it, and not only what is below it. A
  /// struct or a list that the schema names is there for everyone, unless it is sent as `{}` or
  /// null.
  boolean isOwnable() throws SchemaMismatchException {
    requireDeclared();
    return shape.atomic() || !isNamed() || Values.isBlank(value);
  }

  /// Returns the fields below this part that a manager owns if it applies it.
  FieldSet fields() throws SchemaMismatchException {
    return fields(false);
  }

  private FieldSet fields(boolean withSelf) throws SchemaMismatchException {
    if (!hasParts()) {
      return withSelf ? FieldSet.SELF : FieldSet.EMPTY;
    }
    List<FieldSet.Branch> branches = new ArrayList<>();
    for (Part part : distinctParts()) {
      branches.add(new FieldSet.Branch(part.step(), part.fields(part.isOwnable())));
    }
    return FieldSet.of(withSelf, branches);
  }
}
