package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What server-side apply needs to know of a schema: which values are valid, and into which parts
/// they divide. An atomic value is owned and replaced as a whole. Immutable.
public sealed interface Shape {
  /// A value without parts.
  enum Leaf implements Shape {
    STRING,
    NUMBER,
    BOOLEAN,
    /// A scalar of any type.
    SCALAR,
    /// A member that the schema does not allow.
    UNDECLARED
  }

  /// A list.
  ///
  /// @param keys the members that identify an item (`x-kubernetes-list-map-keys`); none for a set
  record ListShape(Shape items, boolean atomic, List<String> keys) implements Shape {
    public ListShape {
      keys = List.copyOf(keys);
    }

    /// Returns the step to an item of a list that is not atomic.
    Step stepTo(Value item) throws SchemaMismatchException {
      if (!keys.isEmpty()) {
        return Step.key(keyOf(item));
      }
      String unkeyed = "associative list without keys has an element that's ";
      return switch (item) {
        case ObjectValue _ -> throw new SchemaMismatchException(unkeyed + "a map type");
        case NullValue _ -> throw new SchemaMismatchException(unkeyed + "an explicit null");
        case ListValue _ ->
            throw new SchemaMismatchException(
                "not supported: associative list with lists as elements");
        default -> new Step(Step.Kind.VALUE, item);
      };
    }

    private ObjectValue keyOf(Value item) throws SchemaMismatchException {
      if (!(item instanceof ObjectValue object)) {
        throw new SchemaMismatchException(
            "associative list with keys may not have "
                + (item == NullValue.NULL ? "a null element" : "non-map elements"));
      }
      ObjectValue.Builder key = ObjectValue.builder(keys.size());
      for (String name : keys) {
        Optional<Value> value = object.get(name);
        if (value.isEmpty() && items.of(item) instanceof ObjectShape members) {
          value = members.property(name).defaultValue();
        }
        value.ifPresent(present -> key.put(name, present));
      }
      if (key.size() == 0) {
        throw new SchemaMismatchException(
            "associative list with keys has an element that omits all key fields [\""
                + String.join("\" \"", keys)
                + "\"] (and doesn't have default values for any key fields)");
      }
      return key.build();
    }
  }

  /// A member of an object.
  ///
  /// @param defaultValue its value in the key of a list item that omits it
  /// @param isNamed whether the schema has it by name, as opposed to an entry of a map
  record Property(Step step, Shape shape, Optional<Value> defaultValue, boolean isNamed) {
    public static Property named(String name, Shape shape, Optional<Value> defaultValue) {
      return new Property(Step.member(name), shape, defaultValue, true);
    }
  }

  /// A struct, a map, or both.
  final class ObjectShape implements Shape {
    private final Supplier<List<Property>> source;
    private final Shape others;
    private final boolean atomic;
    private volatile @Nullable Map<String, Property> named;

    /// @param named supplies the named members when they are first needed, since a struct can
    ///   contain itself; of two with one name, the last counts
    /// @param others the shape of all other members
    public ObjectShape(Supplier<List<Property>> named, Shape others, boolean atomic) {
      this.source = named;
      this.others = others;
      this.atomic = atomic;
    }

    @Override
    public boolean atomic() {
      return atomic;
    }

    Property property(String name) {
      Map<String, Property> byName = named;
      if (byName == null) {
        byName = new HashMap<>();
        for (Property property : source.get()) {
          byName.put(property.step().name(), property);
        }
        named = byName;
      }
      Property property = byName.get(name);
      return property == null
          ? new Property(Step.member(name), others, Optional.empty(), false)
          : property;
    }
  }

  /// A value whose JSON type the schema leaves open. Null counts as an object.
  final class Dynamic implements Shape {
    /// Any value. Objects are merged member by member, lists are atomic.
    public static final Dynamic ANY = new Dynamic(/* atomic= */ false);

    /// Any value, which is atomic.
    public static final Dynamic ANY_ATOMIC = new Dynamic(/* atomic= */ true);

    private final ObjectShape asObject;
    private final ListShape asList;

    public Dynamic(ObjectShape asObject, ListShape asList) {
      this.asObject = asObject;
      this.asList = asList;
    }

    private Dynamic(boolean atomic) {
      this.asObject = new ObjectShape(List::of, this, atomic);
      this.asList = new ListShape(this, /* atomic= */ true, List.of());
    }

    public ObjectShape asObject() {
      return asObject;
    }

    @Override
    public boolean atomic() {
      return asObject.atomic();
    }

    @Override
    public Shape of(Value value) {
      return switch (value) {
        case ObjectValue _, NullValue _ -> asObject;
        case ListValue _ -> asList;
        case TextValue _, NumberValue _, BoolValue _ -> Leaf.SCALAR;
      };
    }
  }

  /// Returns whether a value is owned and replaced as a whole.
  default boolean atomic() {
    return true;
  }

  /// Returns the shape that a value of this shape has, which is never [Dynamic].
  default Shape of(Value value) {
    return this;
  }
}
