package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.ObjectValue;

/// Identifies a field manager of an object. Identifiers are ordered by their JSON, as upstream.
///
/// @param manager the name that the client gave (`fieldManager`)
/// @param operation whether the manager owns the fields by server-side apply or by another write
/// @param apiVersion the version of the update; empty for Apply, where a manager stays the same in
///   all versions
/// @param subresource the subresource that was written; empty for the resource itself
record ManagerId(String manager, Operation operation, String apiVersion, String subresource)
    implements Comparable<ManagerId> {

  /// The kind of write by which a manager came to own fields: server-side apply, or any other.
  enum Operation {
    APPLY("Apply"),
    UPDATE("Update");

    private final String word;

    Operation(String word) {
      this.word = word;
    }

    String word() {
      return word;
    }
  }

  /// Returns the manager of an entry of `metadata.managedFields`.
  static ManagerId of(ObjectValue entry) {
    String manager = entry.text("manager").orElse("");
    String subresource = entry.text("subresource").orElse("");
    return entry.hasTextAt("Apply", "operation")
        ? forApply(manager, subresource)
        : forUpdate(manager, entry.text("apiVersion").orElse(""), subresource);
  }

  static ManagerId forApply(String manager, String subresource) {
    return new ManagerId(manager, Operation.APPLY, "", subresource);
  }

  static ManagerId forUpdate(String manager, String apiVersion, String subresource) {
    return new ManagerId(manager, Operation.UPDATE, apiVersion, subresource);
  }

  /// Returns the manager as conflict messages name it: `"kubectl" using apps/v1`.
  String describe() {
    String described =
        FieldError.quote(manager)
            + (subresource.isEmpty() ? "" : " with subresource " + FieldError.quote(subresource));
    return operation == Operation.UPDATE ? described + " using " + apiVersion : described;
  }

  @Override
  public int compareTo(ManagerId other) {
    return GoStrings.compare(json(), other.json());
  }

  private String json() {
    ObjectValue.Builder entry = ObjectValue.builder(4);
    putUnlessEmpty(entry, "manager", manager);
    putUnlessEmpty(entry, "operation", operation.word());
    putUnlessEmpty(entry, "apiVersion", apiVersion);
    putUnlessEmpty(entry, "subresource", subresource);
    return JsonWriter.text(entry.build());
  }

  static void putUnlessEmpty(ObjectValue.Builder entry, String name, String text) {
    if (!text.isEmpty()) {
      entry.put(name, text);
    }
  }
}
