package io.binnacle.structural;

import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Finds the outermost defaults in a schema: those that are not within the value of another
/// default. Confined to one call.
final class OutermostDefaults {
  private final List<LocatedSchema> found = new ArrayList<>();

  /// The steps from the schema of the kind to the current one.
  private final List<String> path = new ArrayList<>();

  /// A schema with a default, and where it is.
  ///
  /// @param path its path from the schema of the kind
  record LocatedSchema(String path, ObjectValue schema) {}

  private OutermostDefaults() {}

  /// Returns the schemas with the outermost defaults, in the order in which they are validated.
  /// Empty if the whole object has a default, or if a default may be in its metadata or in that of
  /// an embedded object: such a default is validated together with the object around it.
  static Optional<List<LocatedSchema>> outsideMetadata(ObjectValue schema) {
    if (schema.has("default")) {
      return Optional.empty();
    }
    OutermostDefaults search = new OutermostDefaults();
    ObjectValue properties = properties(schema);
    for (int i = 0; i < properties.size(); i++) {
      if (ObjectCoercer.isMeta(properties.nameAt(i))
          && properties.valueAt(i) instanceof ObjectValue meta
          && (meta.has("default") || meta.has("properties"))) {
        return Optional.empty();
      }
    }
    return search.collect(schema) ? Optional.of(search.found) : Optional.empty();
  }

  private static ObjectValue properties(ObjectValue schema) {
    return schema.object("properties").orElse(ObjectValue.empty());
  }

  /// Collects the outermost defaults in a schema. Stops at an embedded object, which has metadata.
  ///
  /// @return false if it stopped
  private boolean collect(ObjectValue schema) {
    if (schema.has("x-kubernetes-embedded-resource")) {
      return false;
    }
    if (schema.get("default").orElse(NullValue.NULL) != NullValue.NULL) {
      found.add(new LocatedSchema(String.join("", path), schema));
      return true;
    }
    Optional<ObjectValue> items = schema.object("items");
    if (items.isPresent() && !collect(items.get(), ".items")) {
      return false;
    }
    ObjectValue properties = properties(schema);
    for (String name : new TreeSet<>(properties.names())) {
      ObjectValue property = properties.object(name).orElse(ObjectValue.empty());
      if (!collect(property, ".properties[" + name + "]")) {
        return false;
      }
    }
    return true;
  }

  private boolean collect(ObjectValue schema, String step) {
    path.addLast(step);
    boolean withoutMetadata = collect(schema);
    path.removeLast();
    return withoutMetadata;
  }
}
