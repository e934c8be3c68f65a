package io.binnacle.discovery;

import io.binnacle.apimachinery.schema.AnySchema;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.JsonPresence;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.ScalarType;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.CustomResourceOpenApi.Format;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Writes the schemas of an OpenAPI document with Kubernetes' extensions. Each instance is for one
/// document.
final class OpenApiSchemas {
  private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1.";

  /// Whether the document is in OpenAPI 3. Only there, schemas have defaults, and references with
  /// siblings are wrapped in `allOf`.
  private final boolean isOpenApi3;

  private final ResourceCatalog catalog;
  private final SchemaDescriptions descriptions;
  private final SchemaExtras extras;
  private final String referencePrefix;
  private final List<GroupVersionKind> groupVersions;
  private final Map<String, Value> schemas = new TreeMap<>();

  /// @param groupVersions the group versions that are listed in the schemas of `DeleteOptions` and
  ///   `WatchEvent`; their `kind` is ignored
  OpenApiSchemas(
      ResourceCatalog catalog,
      SchemaDescriptions descriptions,
      Format format,
      List<GroupVersionKind> groupVersions) {
    this.catalog = catalog;
    this.descriptions = descriptions;
    this.extras = SchemaExtras.load(catalog.features().version());
    this.referencePrefix = format.referencePrefix();
    this.isOpenApi3 = format == Format.V3;
    this.groupVersions = List.copyOf(groupVersions);
  }

  /// Adds the schema of a type, and those of all types that it refers to.
  void add(String name) {
    Optional<StructSchema> struct = catalog.schemas().find(name);
    if (struct.isPresent()) {
      add(struct.get());
    } else {
      addSpecial(name);
    }
  }

  private void add(StructSchema struct) {
    if (!schemas.containsKey(struct.name())) {
      // Types can contain themselves.
      schemas.put(struct.name(), ObjectValue.empty());
      schemas.put(struct.name(), structSchema(struct));
    }
  }

  private void addSpecial(String name) {
    if (!schemas.containsKey(name)) {
      ObjectValue.Builder schema = ObjectValue.builder();
      describe(schema, name);
      schema.putAll(SpecialTypes.schema(name, isOpenApi3));
      schemas.put(name, schema.build());
    }
  }

  ObjectValue all() {
    return ObjectValue.of(new LinkedHashMap<>(schemas));
  }

  private ObjectValue structSchema(StructSchema struct) {
    ObjectValue.Builder schema = ObjectValue.builder();
    describe(schema, struct.name());
    List<Value> required = new ArrayList<>();
    ObjectValue.Builder properties = ObjectValue.builder();
    for (Field field : struct.fields()) {
      properties.put(field.name(), property(struct, field));
      if (field.required()) {
        required.add(Value.of(field.name()));
      }
    }
    if (!required.isEmpty()) {
      schema.put("required", new ListValue(required));
    }
    schema.put("type", "object");
    if (!struct.fields().isEmpty()) {
      schema.put("properties", properties.build());
    }
    if (struct.atomic()) {
      schema.put("x-kubernetes-map-type", "atomic");
    }
    extras.unions(struct.name()).ifPresent(all -> schema.put("x-kubernetes-unions", all));
    List<Value> kinds = kinds(struct);
    if (!kinds.isEmpty()) {
      schema.put("x-kubernetes-group-version-kind", new ListValue(kinds));
    }
    return schema.build();
  }

  private List<Value> kinds(StructSchema struct) {
    List<Value> kinds = new ArrayList<>();
    for (ResourceDefinition resource : catalog.all()) {
      if (resource.schema().equals(struct)) {
        kinds.add(kind(resource.kind()));
      } else if (struct.name().equals(resource.schema().name() + "List")) {
        kinds.add(kind(resource.listKind()));
      }
      resource.subresources().stream()
          .map(subresource -> subresource.kind())
          .filter(kind -> extras.isSchemaOf(struct.name(), kind))
          .map(OpenApiSchemas::kind)
          .filter(kind -> !kinds.contains(kind))
          .forEach(kinds::add);
    }
    if (struct.name().startsWith(META) && extras.isKindOfEveryGroup(struct.goName())) {
      groupVersions.forEach(
          groupVersion ->
              kinds.add(
                  kind(
                      new GroupVersionKind(
                          groupVersion.group(), groupVersion.version(), struct.goName()))));
    } else if (struct.name().startsWith(META) && extras.isCoreKind(struct.goName())) {
      kinds.add(kind(new GroupVersionKind("", "v1", struct.goName())));
    }
    return kinds;
  }

  static ObjectValue kind(GroupVersionKind kind) {
    return ObjectValue.builder()
        .put("group", kind.group())
        .put("kind", kind.kind())
        .put("version", kind.version())
        .build();
  }

  private ObjectValue property(StructSchema owner, Field field) {
    ObjectValue.Builder property = ObjectValue.builder();
    String name = owner.name() + "." + field.name();
    List<String> values = enumValues(name, field);
    describe(property, name, values);
    Optional<Value> defaultValue = field.defaultValue().or(() -> zero(field));
    if (isOpenApi3) {
      defaultValue.ifPresent(value -> property.put("default", value));
    }
    addType(property, field.schema(), name);
    if (!values.isEmpty()) {
      property.put("enum", TextLists.of(values));
    }
    addExtensions(property, name, field);
    return property.build();
  }

  private List<String> enumValues(String name, Field field) {
    return field.enumValues().isEmpty() ? enumValues(name, field.schema()) : field.enumValues();
  }

  /// @param schema that of the field, or of its items
  private List<String> enumValues(String field, Schema schema) {
    return schema instanceof ScalarSchema ? extras.enumValues(field) : List.of();
  }

  /// Returns the documented default of a field that is always written: its zero value.
  private Optional<Value> zero(Field field) {
    return field.presence() == JsonPresence.ALWAYS ? zero(field.schema()) : Optional.empty();
  }

  private static Optional<Value> zero(Schema schema) {
    return switch (schema) {
      case StructSchema struct -> Optional.of(ObjectValue.empty());
      case ScalarSchema(ScalarType type) ->
          switch (type) {
            case STRING -> Optional.of(Value.of(""));
            case BOOLEAN -> Optional.of(Value.of(false));
            case INT32, INT64, DOUBLE -> Optional.of(NumberValue.of(0));
            case BYTES, QUANTITY, INT_OR_STRING, TIME, MICRO_TIME, DURATION -> Optional.empty();
          };
      case ListSchema list -> Optional.empty();
      case MapSchema map -> Optional.empty();
      case AnySchema any -> Optional.empty();
    };
  }

  private void addExtensions(ObjectValue.Builder property, String name, Field field) {
    if (field.schema() instanceof ListSchema list) {
      if (!list.mapKeys().isEmpty()) {
        property.put("x-kubernetes-list-map-keys", TextLists.of(list.mapKeys()));
      }
      if (list.type() != ListSchema.ListType.UNSPECIFIED) {
        property.put("x-kubernetes-list-type", list.type().name().toLowerCase(Locale.ROOT));
      }
    }
    if (field.schema() instanceof MapSchema map && map.atomic()) {
      property.put("x-kubernetes-map-type", "atomic");
    }
    extras.extension(name).ifPresent(extra -> property.put(extra.getKey(), extra.getValue()));
    if (!field.patchMergeKey().isEmpty()) {
      property.put("x-kubernetes-patch-merge-key", field.patchMergeKey());
    }
    if (!field.patchStrategies().isEmpty()) {
      property.put("x-kubernetes-patch-strategy", String.join(",", field.patchStrategies()));
    }
  }

  /// Adds the type of a field or item to its schema, after the description and the default.
  private void addType(ObjectValue.Builder into, Schema schema, String field) {
    switch (schema) {
      case ScalarSchema(ScalarType type) -> {
        Optional<String> named = SpecialTypes.name(type);
        if (named.isPresent()) {
          addSpecial(named.get());
          addReference(into, named.get());
        } else {
          into.put("type", type.openApiType());
          if (!type.openApiFormat().isEmpty()) {
            into.put("format", type.openApiFormat());
          }
        }
      }
      case StructSchema struct -> {
        add(struct);
        addReference(into, struct.name());
      }
      case ListSchema list ->
          into.put("type", "array").put("items", element(list.element(), field));
      case MapSchema map ->
          into.put("type", "object").put("additionalProperties", element(map.value(), field));
      case AnySchema any -> {
        String fieldName = field.substring(field.lastIndexOf('.') + 1);
        String named = SpecialTypes.nameOfAny(fieldName, any.objectOnly());
        addSpecial(named);
        addReference(into, named);
      }
    }
  }

  private ObjectValue element(Schema schema, String field) {
    ObjectValue.Builder element = ObjectValue.builder();
    if (isOpenApi3 && !VersionChange.NO_OPENAPI_ITEM_DEFAULTS.isIn(catalog.features())) {
      zero(schema).ifPresent(value -> element.put("default", value));
    }
    addType(element, schema, field);
    List<String> values = enumValues(field, schema);
    if (!values.isEmpty()) {
      element.put("enum", TextLists.of(values));
    }
    return element.build();
  }

  private void addReference(ObjectValue.Builder into, String name) {
    if (isOpenApi3 && into.size() > 0) {
      into.put("allOf", ListValue.of(ObjectValue.of("$ref", Value.of(referencePrefix + name))));
    } else {
      into.put("$ref", referencePrefix + name);
    }
  }

  private void describe(ObjectValue.Builder into, String name) {
    describe(into, name, List.of());
  }

  private void describe(ObjectValue.Builder into, String name, List<String> enumValues) {
    String text = descriptions.find(name).or(() -> extras.description(name)).orElse("");
    if (!enumValues.isEmpty()) {
      StringBuilder description = new StringBuilder(text).append("\n\nPossible enum values:");
      enumValues.forEach(value -> description.append("\n - `\"").append(value).append("\"`"));
      text = description.toString().strip();
    }
    if (!text.isEmpty()) {
      into.put("description", text);
    }
  }
}
