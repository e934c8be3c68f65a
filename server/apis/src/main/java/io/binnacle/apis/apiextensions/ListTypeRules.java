package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Validates `x-kubernetes-list-type`, `x-kubernetes-map-type` and `x-kubernetes-list-map-keys`.
final class ListTypeRules {
  private static final String LIST_TYPE = "x-kubernetes-list-type";
  private static final String MAP_TYPE = "x-kubernetes-map-type";
  private static final String KEYS = "x-kubernetes-list-map-keys";

  private ListTypeRules() {}

  /// Whether an item is atomic: scalars always are, lists unless `x-kubernetes-list-type` has
  /// another value, and objects only if `x-kubernetes-map-type` is `atomic`.
  static boolean isAtomic(ValidatedField item) {
    return switch (item.field("type").text()) {
      case "array" -> !item.field(LIST_TYPE).isPresent() || item.field(LIST_TYPE).is("atomic");
      case "object" -> item.field(MAP_TYPE).is("atomic");
      default -> true;
    };
  }

  static void check(ValidatedField schema, SchemaValidationOptions options) {
    ValidatedField mapType = schema.field(MAP_TYPE);
    if (mapType.isPresent()) {
      requireType(schema, "object", MAP_TYPE);
      mapType.requireOneOfStrings(List.of("atomic", "granular"));
    }
    ValidatedField listType = schema.field(LIST_TYPE);
    if (listType.isPresent()
        && requireType(schema, "array", LIST_TYPE)
        && options.requireAtomicSetItems()
        && listType.is("set")) {
      SubSchemas.itemSchema(schema).ifPresent(ListTypeRules::checkSet);
    }
    if (listType.isPresent()) {
      listType.requireOneOfStrings(List.of("atomic", "set", "map"));
    }
    if (schema.field(KEYS).size() > 0 && !listType.is("map")) {
      String error = "must be map if x-kubernetes-list-map-keys is non-empty";
      if (listType.isPresent()) {
        listType.reportInvalid(error);
      } else {
        listType.reportRequired(error);
      }
    }
    if (listType.is("map")) {
      checkMap(schema);
    }
    if (options.requireMapKeys()) {
      checkKeys(schema);
    }
  }

  private static boolean requireType(ValidatedField schema, String expected, String extension) {
    ValidatedField type = schema.field("type");
    String error = "must be " + expected + " if " + extension + " is specified";
    if (type.requireNonEmpty(error) && !type.is(expected)) {
      type.reportInvalid(error);
    }
    return type.is(expected);
  }

  /// Reports the item of a set if it is not atomic. Like upstream, prints the list type of the item
  /// even if its map type is the reason.
  private static void checkSet(ValidatedField item) {
    if (!isAtomic(item)) {
      ValidatedField type = item.field(item.field("type").is("array") ? LIST_TYPE : MAP_TYPE);
      type.reportInvalid(
          "must be atomic as item of a list with x-kubernetes-list-type=set",
          item.field(LIST_TYPE).goText());
    }
  }

  private static void checkMap(ValidatedField schema) {
    ValidatedField keys = schema.field(KEYS);
    keys.requireNonEmpty("must not be empty if x-kubernetes-list-type is map");
    ValidatedField items = schema.field("items");
    if (!items.requirePresent("must have a schema if x-kubernetes-list-type is map")) {
      return;
    }
    Optional<ValidatedField> item = SubSchemas.itemSchema(schema);
    if (item.isEmpty()) {
      items
          .withValue(GoStruct.SCHEMA_OR_ARRAY.of(items.shownValue(), items.features().version()))
          .reportInvalid("must only have a single schema if x-kubernetes-list-type is map");
      return;
    }
    ValidatedField type = item.get().field("type");
    if (!type.is("object")) {
      type.reportInvalidString("must be object if parent array's x-kubernetes-list-type is map");
      return;
    }
    Set<String> seen = new HashSet<>();
    for (ValidatedField key : keys.items()) {
      ValidatedField property = item.get().field("properties").entry(key.text());
      if (!property.isPresent()) {
        keys.reportInvalid("entries must all be names of item properties");
      } else if (property.field("type").isOneOf("array", "object")) {
        // Like upstream, prints the type of the item, not that of the property.
        property
            .field("type")
            .reportInvalid(
                "must be a scalar type if parent array's x-kubernetes-list-type is map",
                FieldError.quote(type.text()));
      }
      if (!seen.add(key.text())) {
        keys.reportInvalid("must not contain duplicate entries");
      }
    }
  }

  /// Whether items of a `set` or `map` list may be null, or keys of a `map` list may be missing or
  /// null.
  static boolean violatesKeyRules(ValidatedField schema) {
    return !schema.passes(ListTypeRules::checkKeys);
  }

  private static void checkKeys(ValidatedField schema) {
    ValidatedField listType = schema.field(LIST_TYPE);
    Optional<ValidatedField> item = SubSchemas.itemSchema(schema);
    if (item.isEmpty() || !listType.isOneOf("set", "map")) {
      return;
    }
    if (item.get().field("nullable").isTrue()) {
      item.get()
          .field("nullable")
          .reportForbidden("cannot be nullable when x-kubernetes-list-type is " + listType.text());
    }
    if (listType.is("set")) {
      return;
    }
    Set<String> required = new HashSet<>();
    item.get().field("required").items().forEach(name -> required.add(name.text()));
    for (ValidatedField key : schema.field(KEYS).items()) {
      ValidatedField property = item.get().field("properties").entry(key.text());
      if (!property.isPresent()) {
        continue;
      }
      if (!required.contains(key.text()) && !property.field("default").isPresent()) {
        property
            .field("default")
            .reportRequired(
                "this property is in x-kubernetes-list-map-keys, so it must have a default or be a"
                    + " required property");
      }
      property
          .field("nullable")
          .forbidIfTrue("this property is in x-kubernetes-list-map-keys, so it cannot be nullable");
    }
  }
}
