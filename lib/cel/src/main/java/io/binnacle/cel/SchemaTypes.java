package io.binnacle.cel;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.cel.value.EscapedName;
import io.binnacle.cel.value.ValueSchema;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Converts structural schemas to CEL types. The limits of a type are those of its schema, or else
/// follow from the largest possible request.
public final class SchemaTypes {
  /// The largest size of a request in bytes.
  public static final long LARGEST_REQUEST = 3L << 20;

  private static final long MAX_STRING_LENGTH = LARGEST_REQUEST - 2;
  private static final long MAX_BYTES_PER_CHARACTER = 4;
  private static final DeclaredType.SimpleType STRING = new DeclaredType.SimpleType("string", 0, 2);

  private static final long LONGEST_NAME = 253;

  private final KubernetesVersion version;

  private SchemaTypes(KubernetesVersion version) {
    this.version = version;
  }

  /// Returns the CEL type of a schema; empty if expressions cannot read values of this schema.
  ///
  /// @param isResource whether it is the schema of an object with `kind` and `metadata`
  public static Optional<DeclaredType> of(
      KubernetesVersion version, ObjectValue schema, boolean isResource) {
    return new SchemaTypes(version).of(schema, isResource);
  }

  private Optional<DeclaredType> of(ObjectValue schema, boolean isResource) {
    if (schema.flag("x-kubernetes-int-or-string")) {
      long max =
          limit(schema, "maxLength").stream()
              .map(l -> l * MAX_BYTES_PER_CHARACTER)
              .findFirst()
              .orElse(MAX_STRING_LENGTH);
      return Optional.of(new DeclaredType.SimpleType("dyn", max, 1));
    }
    ObjectValue fullSchema = isResource ? withMetadata(schema) : schema;
    return switch (fullSchema.text("type").orElse("")) {
      case "array" -> fullSchema.object("items").flatMap(items -> list(fullSchema, items));
      case "object" ->
          fullSchema
              .object("additionalProperties")
              .map(values -> map(fullSchema, values))
              .orElseGet(() -> Optional.of(object(fullSchema)));
      case "string" -> Optional.of(string(fullSchema));
      case "boolean" -> Optional.of(ScalarTypes.BOOL);
      case "number" -> Optional.of(ScalarTypes.DOUBLE);
      case "integer" -> Optional.of(ScalarTypes.INT);
      default -> Optional.empty();
    };
  }

  private Optional<DeclaredType> of(ObjectValue schema) {
    return of(schema, schema.flag("x-kubernetes-embedded-resource"));
  }

  /// Gives names their real limits, unless the schema declares all of the metadata.
  private ObjectValue withMetadata(ObjectValue schema) {
    ObjectValue full = ValueSchema.withMetadata(schema);
    if (!VersionChange.CEL_NAME_LENGTHS.isIn(version) || full.equals(schema)) {
      return full;
    }
    for (String name : List.of("name", "generateName")) {
      String[] path = {"properties", "metadata", "properties", name, "maxLength"};
      long longest = name.equals("name") ? LONGEST_NAME : LONGEST_NAME - 1;
      full =
          full.withAt(
              NumberValue.of(Math.min(longest, schema.integer(path).orElse(longest))), path);
    }
    return full;
  }

  /// Returns the type of a property of an object type; empty if expressions cannot read it.
  ///
  /// @param name the name in the schema, which is not escaped
  public static Optional<DeclaredType> ofProperty(DeclaredType type, String name) {
    return type instanceof DeclaredType.ObjectType object
        ? EscapedName.of(name).map(object.fields()::get)
        : Optional.empty();
  }

  /// Returns the type of the items of a list type; empty for other types.
  public static Optional<DeclaredType> ofItems(DeclaredType type) {
    return type instanceof DeclaredType.ListType list
        ? Optional.of(list.element())
        : Optional.empty();
  }

  /// Returns the type of the values of a map type; empty for other types.
  public static Optional<DeclaredType> ofValues(DeclaredType type) {
    return type instanceof DeclaredType.MapType map ? Optional.of(map.value()) : Optional.empty();
  }

  private Optional<DeclaredType> list(ObjectValue schema, ObjectValue items) {
    // Without `maxItems`, the list may fill the largest request. Its brackets take two bytes, and
    // each element has a comma.
    return of(items)
        .map(
            element ->
                new DeclaredType.ListType(
                    element,
                    limit(schema, "maxItems")
                        .orElse((LARGEST_REQUEST - 2) / (element.minSerializedSize() + 1))));
  }

  private Optional<DeclaredType> map(ObjectValue schema, ObjectValue values) {
    // Without `maxProperties`, the map may fill the largest request. Its braces take two bytes, and
    // upstream counts six for each key with quotes, colon and comma.
    return of(values)
        .map(
            value ->
                new DeclaredType.MapType(
                    ScalarTypes.STRING,
                    value,
                    limit(schema, "maxProperties")
                        .orElse((LARGEST_REQUEST - 2) / (value.minSerializedSize() + 6))));
  }

  private DeclaredType object(ObjectValue schema) {
    ObjectValue properties = schema.object("properties").orElse(ObjectValue.empty());
    Set<String> required = new HashSet<>();
    schema.items("required").forEach(name -> required.add(((TextValue) name).text()));
    Map<String, DeclaredType> fields = new HashMap<>();
    long minSize = 2;
    for (String name : properties.names()) {
      ObjectValue property = properties.object(name).orElse(ObjectValue.empty());
      Optional<DeclaredType> type = of(property);
      if (type.isPresent()) {
        EscapedName.of(name).ifPresent(escaped -> fields.put(escaped, type.get()));
        if (required.contains(name) && !property.has("default")) {
          // The quotes, the colon and the comma take four bytes.
          minSize += NameRules.bytes(name) + type.get().minSerializedSize() + 4;
        }
      }
    }
    return new DeclaredType.ObjectType("", fields, minSize);
  }

  private static DeclaredType string(ObjectValue schema) {
    OptionalLong maxLength = limit(schema, "maxLength");
    return switch (schema.text("format").orElse("")) {
      case "byte" -> new DeclaredType.SimpleType("bytes", maxLength.orElse(MAX_STRING_LENGTH), 2);
      case "duration" -> new DeclaredType.SimpleType("duration", 32, 3);
      case "date" -> new DeclaredType.SimpleType("timestamp", 12, 12);
      case "date-time" -> new DeclaredType.SimpleType("timestamp", 32, 21);
      default ->
          STRING.withMaxElements(
              maxLength.isPresent()
                  ? maxLength.getAsLong() * MAX_BYTES_PER_CHARACTER
                  : maxEnumLength(schema).orElse(MAX_STRING_LENGTH));
    };
  }

  private static OptionalLong maxEnumLength(ObjectValue schema) {
    return schema.items("enum").stream()
        .mapToLong(value -> value instanceof TextValue text ? NameRules.bytes(text.text()) : 0)
        .max();
  }

  /// Returns a limit of the schema, such as `maxLength`; 0 if it is negative, and empty if there is
  /// none.
  private static OptionalLong limit(ObjectValue schema, String name) {
    return schema.get(name).orElse(NullValue.NULL) instanceof NumberValue.IntegerNumber integer
        ? OptionalLong.of(Math.max(0, integer.number()))
        : OptionalLong.empty();
  }
}
