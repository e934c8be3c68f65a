package io.binnacle.cel.value;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The parts of a structural schema that are needed to convert JSON values to CEL values: a string
/// with the format `date-time` becomes a timestamp. Each value is converted when an expression
/// reads it. Immutable and thread-safe.
public final class ValueSchema {
  /// The schemas that differ only in their kind, and so are shared.
  private static final Map<Kind, ValueSchema> SIMPLE = simple(/* nullable= */ false);

  /// The same for values that can be null.
  private static final Map<Kind, ValueSchema> SIMPLE_OR_NULL = simple(/* nullable= */ true);

  private final Kind kind;
  private final boolean nullable;
  private final Map<String, ValueSchema> fields;
  private final Optional<ValueSchema> elements;
  private final List<String> keys;

  /// Whether the operators of a list work on CEL values and not on JSON.
  private final boolean hasCelElements;

  enum Kind {
    INT_OR_STRING,
    /// An object with fields.
    OBJECT,
    /// An object with `additionalProperties`.
    MAP,
    /// An object without either.
    EMPTY_OBJECT,
    LIST,
    /// A list with `x-kubernetes-list-type: set`.
    SET,
    /// A list with `x-kubernetes-list-type: map`.
    KEYED_LIST,
    LIST_WITHOUT_ITEMS,
    STRING,
    BYTES,
    DURATION,
    DATE,
    DATE_TIME,
    NUMBER,
    INTEGER,
    BOOLEAN,
    /// Any value, by `x-kubernetes-preserve-unknown-fields`.
    PRESERVED,
    UNTYPED
  }

  private ValueSchema(
      Kind kind,
      boolean nullable,
      Map<String, ValueSchema> fields,
      Optional<ValueSchema> elements,
      List<String> keys,
      boolean hasCelElements) {
    this.kind = kind;
    this.nullable = nullable;
    this.fields = fields;
    this.elements = elements;
    this.keys = keys;
    this.hasCelElements = hasCelElements;
  }

  private static Map<Kind, ValueSchema> simple(boolean nullable) {
    Map<Kind, ValueSchema> schemas = new EnumMap<>(Kind.class);
    for (Kind kind : Kind.values()) {
      schemas.put(
          kind,
          new ValueSchema(
              kind, nullable, Map.of(), Optional.empty(), List.of(), /* hasCelElements= */ false));
    }
    return schemas;
  }

  /// Takes the parts that are needed from a structural schema.
  ///
  /// @param schema `openAPIV3Schema`, or a schema in it
  /// @param isResource whether it is the schema of an object with `kind` and `metadata`
  public static ValueSchema of(KubernetesVersion version, ObjectValue schema, boolean isResource) {
    ObjectValue fullSchema = isResource ? withMetadata(schema) : schema;
    boolean nullable = fullSchema.flag("nullable");
    Kind kind = kind(fullSchema);
    return switch (kind) {
      case OBJECT -> {
        ObjectValue properties = fullSchema.object("properties").orElse(ObjectValue.empty());
        Map<String, ValueSchema> fields = HashMap.newHashMap(properties.size());
        for (int i = 0; i < properties.size(); i++) {
          if (properties.valueAt(i) instanceof ObjectValue property) {
            fields.put(properties.nameAt(i), of(version, property));
          }
        }
        yield new ValueSchema(
            kind,
            nullable,
            HashTables.copyOf(fields),
            Optional.empty(),
            List.of(),
            /* hasCelElements= */ false);
      }
      case MAP, LIST, SET, KEYED_LIST -> {
        String name = kind == Kind.MAP ? "additionalProperties" : "items";
        yield new ValueSchema(
            kind,
            nullable,
            Map.of(),
            fullSchema.object(name).map(inner -> of(version, inner)),
            fullSchema.items("x-kubernetes-list-map-keys").stream()
                .map(key -> key instanceof TextValue(String text) ? text : "")
                .toList(),
            VersionChange.CEL_TYPED_LIST_OPERATORS.isIn(version));
      }
      default -> Objects.requireNonNull((nullable ? SIMPLE_OR_NULL : SIMPLE).get(kind));
    };
  }

  private static ValueSchema of(KubernetesVersion version, ObjectValue schema) {
    return of(version, schema, schema.flag("x-kubernetes-embedded-resource"));
  }

  /// Returns the schema of an object with `kind` and `apiVersion`, extended by the fields that
  /// expressions can always read: these two, `metadata.name` and `metadata.generateName`.
  public static ObjectValue withMetadata(ObjectValue schema) {
    ObjectValue properties = schema.object("properties").orElse(ObjectValue.empty());
    ObjectValue metadata = properties.object("metadata").orElse(ObjectValue.empty());
    ObjectValue metadataFields = metadata.object("properties").orElse(ObjectValue.empty());
    boolean declared =
        hasType(properties, "kind", "string")
            && hasType(properties, "apiVersion", "string")
            && hasType(properties, "metadata", "object")
            && hasType(metadataFields, "name", "string")
            && hasType(metadataFields, "generateName", "string");
    if (declared) {
      return schema;
    }
    ObjectValue text = ObjectValue.of("type", Value.of("string"));
    ObjectValue names = ObjectValue.of("name", text).with("generateName", text);
    return schema.with(
        "properties",
        properties
            .with("kind", text)
            .with("apiVersion", text)
            .with(
                "metadata", ObjectValue.of("type", Value.of("object")).with("properties", names)));
  }

  private static boolean hasType(ObjectValue properties, String name, String type) {
    return properties.text(name, "type").orElse("").equals(type);
  }

  private static Kind kind(ObjectValue schema) {
    if (schema.flag("x-kubernetes-int-or-string")) {
      return Kind.INT_OR_STRING;
    }
    return switch (schema.text("type").orElse("")) {
      case "object" -> {
        if (!schema.object("properties").orElse(ObjectValue.empty()).isEmpty()) {
          yield Kind.OBJECT;
        }
        yield schema.object("additionalProperties").isPresent() ? Kind.MAP : Kind.EMPTY_OBJECT;
      }
      case "array" -> {
        if (schema.object("items").isEmpty()) {
          yield Kind.LIST_WITHOUT_ITEMS;
        }
        yield switch (schema.text("x-kubernetes-list-type").orElse("")) {
          case "set" -> Kind.SET;
          case "map" -> Kind.KEYED_LIST;
          default -> Kind.LIST;
        };
      }
      case "string" ->
          switch (schema.text("format").orElse("")) {
            case "byte" -> Kind.BYTES;
            case "duration" -> Kind.DURATION;
            case "date" -> Kind.DATE;
            case "date-time" -> Kind.DATE_TIME;
            default -> Kind.STRING;
          };
      case "number" -> Kind.NUMBER;
      case "integer" -> Kind.INTEGER;
      case "boolean" -> Kind.BOOLEAN;
      default ->
          schema.flag("x-kubernetes-preserve-unknown-fields") ? Kind.PRESERVED : Kind.UNTYPED;
    };
  }

  boolean hasCelElements() {
    return hasCelElements;
  }

  Kind kind() {
    return kind;
  }

  /// Returns the schema of a member of an object; empty if the schema does not specify it.
  Optional<ValueSchema> memberSchema(String name) {
    return kind == Kind.MAP ? elements : Optional.ofNullable(fields.get(name));
  }

  /// Returns the schema of the elements of a list.
  ValueSchema elementSchema() {
    return elements.orElseThrow();
  }

  /// Returns the names of the fields that identify an element of a list
  /// (`x-kubernetes-list-map-keys`).
  List<String> listMapKeys() {
    return keys;
  }

  /// Converts a value; returns an error if it does not fit the schema.
  public CelValue toCelValue(Value value) {
    if (value == NullValue.NULL) {
      return nullable
          ? CelNull.NULL
          : new CelError("invalid data, got null for schema with nullable=false");
    }
    return switch (kind) {
      case INT_OR_STRING ->
          switch (value) {
            case TextValue(String text) -> new CelString(text);
            case NumberValue.IntegerNumber(long number) -> new CelInt(number);
            default -> mismatch(value);
          };
      case OBJECT, MAP, EMPTY_OBJECT ->
          value instanceof ObjectValue object ? new TypedObject(object, this) : mismatch(value);
      case LIST, SET, KEYED_LIST ->
          value instanceof ListValue list ? new TypedList(list, List.of(), this) : mismatch(value);
      case LIST_WITHOUT_ITEMS ->
          new CelError("invalid array type, expected Items with a non-empty Schema");
      case STRING ->
          value instanceof TextValue(String text) ? new CelString(text) : mismatch(value);
      case BYTES, DURATION, DATE, DATE_TIME ->
          value instanceof TextValue(String text)
              ? FormattedStringParser.parse(kind, text)
              : mismatch(value);
      case NUMBER ->
          value instanceof NumberValue number ? new CelDouble(number.asDouble()) : mismatch(value);
      case INTEGER ->
          value instanceof NumberValue.IntegerNumber(long number)
              ? new CelInt(number)
              : mismatch(value);
      case BOOLEAN -> value instanceof BoolValue flag ? CelBool.of(flag.flag()) : mismatch(value);
      case PRESERVED -> new PreservedValue(value);
      case UNTYPED ->
          // Upstream ends the message with the type in the schema, which is empty here.
          new CelError(
              "invalid type, expected object, array, number, integer, boolean or string, or no type"
                  + " with x-kubernetes-int-or-string or x-kubernetes-preserve-unknown-fields is"
                  + " true, got ");
    };
  }

  /// Converts a value that an expression added to a list whose elements have this schema. Upstream
  /// converts it to a plain Go value and back, so that a timestamp becomes an error.
  CelValue convertAdded(CelValue value) {
    return switch (value) {
      case CelString(String text) -> toCelValue(new TextValue(text));
      case CelInt(long number) -> toCelValue(NumberValue.of(number));
      case CelDouble _ when kind == Kind.NUMBER -> value;
      case CelDouble _ -> mismatch("float64");
      case CelBool flag -> toCelValue(Value.of(flag == CelBool.TRUE));
      case TypedObject object -> toCelValue(object.members());
      case TypedList list ->
          list.json().map(this::toCelValue).orElseGet(() -> mismatch("[]ref.Val"));
      case PreservedValue(Value plain) -> toCelValue(plain);
      default ->
          mismatch(
              switch (value) {
                case CelTimestamp _ -> "time.Time";
                case CelDuration _ -> "time.Duration";
                case CelBytes _ -> "[]uint8";
                case CelUint _ -> "uint64";
                case CelNull _ -> "structpb.NullValue";
                case JsonValues.PlainObject _ -> "map[string]interface {}";
                case JsonValues.PlainList _ -> "[]interface {}";
                case CelList _ -> "[]ref.Val";
                default -> "map[ref.Val]ref.Val";
              });
    };
  }

  private CelError mismatch(Value found) {
    return mismatch(GoValues.type(found));
  }

  /// @param found the Go type of the value, which some messages show
  private CelError mismatch(String found) {
    return new CelError(
        "invalid data, expected "
            + switch (kind) {
              case INT_OR_STRING -> "XIntOrString value to be either a string or integer";
              case OBJECT, MAP, EMPTY_OBJECT -> "a map for the provided schema with type=object";
              case LIST, SET, KEYED_LIST, LIST_WITHOUT_ITEMS ->
                  "an array for the provided schema with type=array";
              case NUMBER -> "float, got " + found;
              case INTEGER -> "int, got " + found;
              case BOOLEAN -> "bool, got " + found;
              default -> "string, got " + found;
            });
  }
}
