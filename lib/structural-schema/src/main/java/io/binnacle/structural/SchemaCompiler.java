package io.binnacle.structural;

import io.binnacle.apimachinery.schema.StringFormats;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Compiles `openAPIV3Schema` of a CustomResourceDefinition. Confined to one thread.
final class SchemaCompiler {
  /// What the compiled schema validates. Upstream converts schemas differently for each.
  enum Purpose {
    /// Custom resources. Formats that the Kubernetes version does not recognize are ignored
    /// (`ConvertJSONSchemaPropsWithPostProcess`).
    RESOURCES,
    /// The defaults in the schema (`ToKubeOpenAPI`).
    DEFAULTS
  }

  /// A schema and its default as the definition gives it: inner defaults are not set in it yet.
  private record SchemaWithDefault(SchemaNode schema, Value value) {}

  private final KubernetesVersion version;
  private final Purpose purpose;
  private final Map<SchemaNode, SchemaNode> nodes = new HashMap<>();
  private final Map<SchemaWithDefault, SchemaNode> withDefaults = new HashMap<>();
  private final Map<String, String> strings = new HashMap<>();

  SchemaCompiler(KubernetesVersion version, Purpose purpose) {
    this.version = version;
    this.purpose = purpose;
  }

  SchemaNode compile(ObjectValue schema) {
    return compile(schema, /* nested= */ false);
  }

  /// @param nested whether the schema is one in `allOf`, `anyOf`, `oneOf` or `not`
  private SchemaNode compile(ObjectValue schema, boolean nested) {
    ObjectValue givenProperties = schema.object("properties").orElse(ObjectValue.empty());
    int count = givenProperties.size();
    String[] names = count == 0 ? SchemaNode.NO_NAMES : new String[count];
    for (int i = 0; i < count; i++) {
      names[i] = intern(givenProperties.nameAt(i));
    }
    Arrays.sort(names);
    SchemaNode[] properties = count == 0 ? SchemaNode.NO_PROPERTIES : new SchemaNode[count];
    int innerFlags = 0;
    for (int i = 0; i < count; i++) {
      properties[i] = compile(givenProperties.object(names[i]).orElse(ObjectValue.empty()), nested);
      innerFlags |= properties[i].flags();
    }
    SchemaNode items = inner(schema, "items", nested);
    // `ToKubeOpenAPI` leaves out `additionalProperties` within `allOf`, `anyOf`, `oneOf` and `not`.
    SchemaNode additional =
        nested && purpose == Purpose.DEFAULTS
            ? null
            : inner(schema, "additionalProperties", nested);
    innerFlags |=
        (items == null ? 0 : items.flags()) | (additional == null ? 0 : additional.flags());
    Constraint[] constraints = constraints(schema);
    int flags = flags(schema) | (innerFlags & SchemaNode.FROM_INNER);
    String type = schema.text("type").orElse("");
    SchemaNode node =
        new SchemaNode(
            flags,
            intern(type),
            intern(format(schema, (flags & SchemaNode.INT_OR_STRING) != 0 ? "" : type)),
            names,
            properties,
            items,
            additional,
            constraints,
            names(schema, "x-kubernetes-list-map-keys"),
            Optional.empty());
    Optional<Value> defaultValue = schema.get("default").filter(v -> v != NullValue.NULL);
    SchemaNode interned = intern(node);
    return defaultValue.isEmpty()
        ? interned
        : withDefaults.computeIfAbsent(
            new SchemaWithDefault(interned, defaultValue.get()),
            key -> interned.withDefault(Defaults.set(key.value(), interned)));
  }

  private @Nullable SchemaNode inner(ObjectValue schema, String keyword, boolean nested) {
    Optional<ObjectValue> inner = schema.object(keyword);
    return inner.isPresent() ? compile(inner.get(), nested) : null;
  }

  private int flags(ObjectValue schema) {
    String listType = schema.text("x-kubernetes-list-type").orElse("");
    Optional<Value> additional = schema.get("additionalProperties");
    boolean intOrString = purpose == Purpose.RESOURCES && schema.flag("x-kubernetes-int-or-string");
    return bit(schema.flag("nullable"), SchemaNode.NULLABLE)
        | bit(
            schema.flag("x-kubernetes-preserve-unknown-fields"),
            SchemaNode.PRESERVES_UNKNOWN_FIELDS)
        | bit(
            schema.flag("x-kubernetes-embedded-resource"),
            SchemaNode.EMBEDDED_RESOURCE | SchemaNode.HAS_EMBEDDED_RESOURCES)
        | bit(intOrString, SchemaNode.INT_OR_STRING)
        | bit(intOrString || !VersionChange.SIZED_NUMBERS.isIn(version), SchemaNode.UNSIZED_NUMBERS)
        | bit(VersionChange.TOO_FEW_AND_TOO_SHORT.isIn(version), SchemaNode.TOO_FEW_ERRORS)
        | bit(
            schema.text("x-kubernetes-map-type").filter("atomic"::equals).isPresent(),
            SchemaNode.ATOMIC_MAP)
        | bit(listType.equals("set"), SchemaNode.SET | SchemaNode.HAS_UNIQUE_ITEMS)
        | bit(listType.equals("map"), SchemaNode.LIST_MAP | SchemaNode.HAS_UNIQUE_ITEMS)
        | bit(additional.equals(Optional.of(BoolValue.TRUE)), SchemaNode.ANY_ADDITIONAL)
        | bit(additional.equals(Optional.of(BoolValue.FALSE)), SchemaNode.NO_ADDITIONAL)
        | bit(!schema.items("x-kubernetes-validations").isEmpty(), SchemaNode.HAS_RULES)
        | bit(
            schema.text("format").filter(format -> !format.equals("byte")).isPresent(),
            SchemaNode.FORMATTED);
  }

  private static int bit(boolean set, int flag) {
    return set ? flag : 0;
  }

  /// Returns the format that values are checked against; empty if there is none.
  private String format(ObjectValue schema, String type) {
    String format = schema.text("format").orElse("");
    return purpose == Purpose.DEFAULTS || StringFormats.isRecognized(version, type, format)
        ? format
        : "";
  }

  /// Returns the constraints in the order in which they are checked.
  private Constraint[] constraints(ObjectValue schema) {
    List<Constraint> constraints = new ArrayList<>();
    List<SchemaNode> anyOf = schemas(schema, "anyOf");
    if (!anyOf.isEmpty()) {
      constraints.add(new Constraint.AnyOf(anyOf));
    }
    List<SchemaNode> oneOf = schemas(schema, "oneOf");
    if (!oneOf.isEmpty()) {
      constraints.add(new Constraint.OneOf(oneOf));
    }
    List<SchemaNode> allOf = schemas(schema, "allOf");
    if (!allOf.isEmpty()) {
      constraints.add(new Constraint.AllOf(allOf));
    }
    schema
        .object("not")
        .ifPresent(not -> constraints.add(new Constraint.Not(compile(not, /* nested= */ true))));
    if (hasAny(schema, "minLength", "maxLength", "pattern")) {
      constraints.add(
          new Constraint.Text(
              lowerLimit(schema, "minLength"),
              upperLimit(schema, "maxLength"),
              schema.text("pattern").orElse("")));
    }
    if (hasAny(schema, "multipleOf", "minimum", "maximum")) {
      constraints.add(
          new Constraint.Range(
              number(schema, "multipleOf"),
              number(schema, "minimum"),
              schema.flag("exclusiveMinimum"),
              number(schema, "maximum"),
              schema.flag("exclusiveMaximum")));
    }
    boolean unique = schema.flag("uniqueItems");
    if (unique || hasAny(schema, "minItems", "maxItems")) {
      constraints.add(
          new Constraint.Items(
              lowerLimit(schema, "minItems"), upperLimit(schema, "maxItems"), unique));
    }
    List<Value> values = schema.items("enum");
    if (!values.isEmpty()) {
      constraints.add(new Constraint.Enumeration(values));
    }
    if (hasAny(schema, "minProperties", "maxProperties")) {
      constraints.add(
          new Constraint.Members(
              lowerLimit(schema, "minProperties"), upperLimit(schema, "maxProperties")));
    }
    List<String> required = names(schema, "required");
    if (!required.isEmpty()) {
      constraints.add(new Constraint.Required(required));
    }
    return constraints.isEmpty()
        ? SchemaNode.UNCONSTRAINED
        : constraints.toArray(Constraint[]::new);
  }

  private static boolean hasAny(ObjectValue schema, String... keywords) {
    return Arrays.stream(keywords).anyMatch(schema::has);
  }

  private static long lowerLimit(ObjectValue schema, String keyword) {
    return schema.integer(keyword).orElse(0L);
  }

  private static long upperLimit(ObjectValue schema, String keyword) {
    return schema.integer(keyword).orElse(Long.MAX_VALUE);
  }

  private static double number(ObjectValue schema, String keyword) {
    return schema.get(keyword).orElse(NullValue.NULL) instanceof NumberValue number
        ? number.asDouble()
        : Double.NaN;
  }

  private List<SchemaNode> schemas(ObjectValue schema, String keyword) {
    List<SchemaNode> schemas = new ArrayList<>();
    for (Value inner : schema.items(keyword)) {
      schemas.add(
          compile(
              inner instanceof ObjectValue object ? object : ObjectValue.empty(),
              /* nested= */ true));
    }
    return List.copyOf(schemas);
  }

  private List<String> names(ObjectValue schema, String keyword) {
    return List.copyOf(schema.texts(keyword).stream().map(this::intern).toList());
  }

  /// Returns the one instance that stands for all equal schemas.
  private SchemaNode intern(SchemaNode node) {
    SchemaNode existing = nodes.putIfAbsent(node, node);
    return existing == null ? node : existing;
  }

  private String intern(String text) {
    String existing = strings.putIfAbsent(text, text);
    return existing == null ? text : existing;
  }
}
