package io.binnacle.apimachinery.table;

import io.binnacle.spi.value.ObjectValue;

/// A column of a Table.
///
/// @param name the heading
/// @param type the OpenAPI type of the cells
/// @param format e.g. `name` for the column with the object's name; may be empty
/// @param priority 0 if always shown; higher for wide output only
/// @param description what the cells mean
public record Column(String name, String type, String format, int priority, String description) {
  /// The description of `metadata.creationTimestamp` upstream.
  public static final String CREATION_TIMESTAMP_DESCRIPTION =
      "CreationTimestamp is a timestamp representing the server time when this object was created."
          + " It is not guaranteed to be set in happens-before order across separate operations."
          + " Clients may not set this value. It is represented in RFC3339 form and is in UTC.\n\n"
          + "Populated by the system. Read-only. Null for lists. More info: "
          + "https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata";

  /// The first column of most Tables.
  public static final Column NAME =
      new Column(
          "Name",
          "string",
          "name",
          0,
          "Name must be unique within a namespace. Is required when creating resources, although"
              + " some resources may allow a client to request the generation of an appropriate"
              + " name automatically. Name is primarily intended for creation idempotence and"
              + " configuration definition. Cannot be updated. More info: "
              + "https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names");

  ObjectValue toValue() {
    return ObjectValue.builder()
        .put("name", name)
        .put("type", type)
        .put("format", format)
        .put("description", description)
        .put("priority", priority)
        .build();
  }
}
