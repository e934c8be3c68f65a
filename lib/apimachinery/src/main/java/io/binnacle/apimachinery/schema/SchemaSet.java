package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.hash.HashTables;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/// A set of struct schemas by name, which may refer to each other.
public final class SchemaSet {
  private final Map<String, StructSchema> byName;

  SchemaSet(Map<String, StructSchema> byName) {
    this.byName = HashTables.copyOf(byName);
  }

  public Optional<StructSchema> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /// Returns a struct that must exist.
  public StructSchema get(String name) {
    return find(name).orElseThrow(() -> new IllegalArgumentException("there is no schema " + name));
  }

  public Collection<StructSchema> all() {
    return byName.values();
  }
}
