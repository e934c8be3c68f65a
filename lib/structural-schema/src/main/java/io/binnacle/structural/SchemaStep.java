package io.binnacle.structural;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A step from a schema to the schema of a part of its values.
///
/// @param keyword the keyword that holds the inner schema
/// @param name the name of the part in a value; an arbitrary one for the values of a map
record SchemaStep(Keyword keyword, String name) {
  static final SchemaStep ITEMS = new SchemaStep(Keyword.ITEMS, "");
  static final SchemaStep VALUES = new SchemaStep(Keyword.ADDITIONAL_PROPERTIES, "key");

  enum Keyword {
    PROPERTIES,
    ITEMS,
    ADDITIONAL_PROPERTIES
  }

  /// A client chooses the names, and could make their hashes as strings collide.
  @Override
  public int hashCode() {
    return 31 * keyword.hashCode() + Value.of(name).hashCode();
  }

  static SchemaStep property(String name) {
    return new SchemaStep(Keyword.PROPERTIES, name);
  }

  /// Returns the steps that lead to a schema.
  static List<SchemaStep> from(ObjectValue schema) {
    List<SchemaStep> steps = new ArrayList<>(List.of(ITEMS, VALUES));
    schema.object("properties").ifPresent(all -> all.names().forEach(n -> steps.add(property(n))));
    steps.removeIf(step -> schema.object(step.path()).isEmpty());
    return steps;
  }

  /// Returns the smallest value that has a part at the end of some steps.
  static Value nest(Value part, List<SchemaStep> steps) {
    Value whole = part;
    for (SchemaStep step : steps.reversed()) {
      whole = step.equals(ITEMS) ? ListValue.of(whole) : ObjectValue.of(step.name, whole);
    }
    return whole;
  }

  /// Returns the path of the inner schema in the JSON of the outer one.
  String[] path() {
    return switch (keyword) {
      case PROPERTIES -> new String[] {"properties", name};
      case ITEMS -> new String[] {"items"};
      case ADDITIONAL_PROPERTIES -> new String[] {"additionalProperties"};
    };
  }

  Optional<SchemaNode> in(SchemaNode schema) {
    return Optional.ofNullable(
        switch (keyword) {
          case PROPERTIES -> schema.property(name);
          case ITEMS -> schema.items();
          case ADDITIONAL_PROPERTIES -> schema.additional();
        });
  }

  /// Returns the part of a value; of a list, its first item.
  Optional<Value> in(Value value) {
    return switch (value) {
      case ListValue list when equals(ITEMS) -> list.items().stream().findFirst();
      case ObjectValue object when !equals(ITEMS) -> object.get(name);
      default -> Optional.empty();
    };
  }
}
