package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.ObjectCoercer.Step;
import io.binnacle.structural.OutermostDefaults.LocatedSchema;
import io.binnacle.structural.SchemaCompiler.Purpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates the defaults that a schema specifies. A default must fit its own schema, satisfy the
/// CEL rules of that schema, and have no unknown fields. Confined to one call.
public final class DefaultsValidator {
  private static final String EMBEDDED = "x-kubernetes-embedded-resource";

  private final KubernetesVersion version;
  private final boolean reportsUnknown;
  private final SchemaCompiler compiler;
  private final List<FieldError> errors = new ArrayList<>();

  /// The CEL cost that the rules may still use. Negative after a rule exceeded a limit: then no
  /// more defaults are checked.
  private long budget = RuleEvaluation.OBJECT_COST_LIMIT;

  /// The schema of the kind, or a schema within it.
  ///
  /// @param path the path of the schema in the CustomResourceDefinition
  /// @param node the same schema, compiled
  /// @param rules the CEL rules of the schema; null if it has none or they are not compiled yet
  private record SubSchema(
      String path, ObjectValue schema, SchemaNode node, @Nullable RuleNode rules) {
    SubSchema withRules(KubernetesVersion version) {
      return rules == null && node.has(SchemaNode.HAS_RULES)
          ? new SubSchema(
              path,
              schema,
              node,
              RuleCompiler.compile(version, schema, node, node.has(SchemaNode.EMBEDDED_RESOURCE)))
          : this;
    }

    SubSchema items(SchemaNode items) {
      return new SubSchema(
          path + ".items", inner(schema, "items"), items, rules == null ? null : rules.items());
    }

    SubSchema property(String name, SchemaNode property) {
      return new SubSchema(
          path + ".properties[" + name + "]",
          inner(inner(schema, "properties"), name),
          property,
          rules == null ? null : rules.property(name));
    }
  }

  /// The place in an object where a default would be set.
  ///
  /// @param schema the schema of the nearest enclosing object with `kind` and `metadata`
  /// @param inMetadata the steps from that object to a place in its `apiVersion`, `kind` or
  ///   `metadata`; none for other places
  private record Place(SchemaNode schema, List<SchemaStep> inMetadata) {
    /// Returns the place of an object that has `kind` and `metadata` itself.
    static Place of(SchemaNode schema) {
      return new Place(schema, List.of());
    }

    /// @param resource whether the step starts at an object with `kind` and `metadata`
    Place after(SchemaStep step, boolean resource) {
      return inMetadata.isEmpty() && !(resource && ObjectCoercer.isMeta(step.name()))
          ? this
          : new Place(schema, Stream.concat(inMetadata.stream(), Stream.of(step)).toList());
    }
  }

  private DefaultsValidator(KubernetesVersion version, boolean reportsUnknown) {
    this.version = version;
    this.reportsUnknown = reportsUnknown;
    this.compiler = new SchemaCompiler(version, Purpose.DEFAULTS);
  }

  /// Validates all defaults in the schema of a kind.
  ///
  /// @param path the path of the schema in the CustomResourceDefinition
  /// @param reportsUnknown whether defaults with unknown fields are errors
  public static List<FieldError> errors(
      KubernetesVersion version, String path, ObjectValue schema, boolean reportsUnknown) {
    DefaultsValidator validator = new DefaultsValidator(version, reportsUnknown);
    Optional<List<LocatedSchema>> outsideMetadata = OutermostDefaults.outsideMetadata(schema);
    if (outsideMetadata.isPresent()) {
      outsideMetadata
          .get()
          .forEach(found -> validator.checkAllWithin(path + found.path(), found.schema()));
    } else {
      // The kind has `apiVersion`, `kind` and `metadata`, like an embedded object.
      validator.checkAllWithin(path, schema.with(EMBEDDED, Value.of(true)));
    }
    return validator.errors;
  }

  private void checkAllWithin(String path, ObjectValue schema) {
    SchemaNode node = compiler.compile(schema);
    check(new SubSchema(path, schema, node, null), Place.of(node));
  }

  private void check(SubSchema subSchema, Place outer) {
    SchemaNode node = subSchema.node();
    if (!node.has(SchemaNode.HAS_DEFAULTS) || budget < 0) {
      return;
    }
    boolean resource = node.has(SchemaNode.EMBEDDED_RESOURCE);
    Place place = resource ? Place.of(node) : outer;
    Value value = subSchema.schema().get("default").orElse(NullValue.NULL);
    SubSchema current = value == NullValue.NULL ? subSchema : subSchema.withRules(version);
    if (value != NullValue.NULL) {
      if (!place.inMetadata().isEmpty()) {
        checkInMetadata(current, value, place);
      } else {
        checkOutsideMetadata(current, value);
      }
    }
    SchemaNode items = node.items();
    if (items != null) {
      check(current.items(items), place.after(SchemaStep.ITEMS, resource));
    }
    for (String name : new TreeSet<>(inner(subSchema.schema(), "properties").names())) {
      SchemaNode property = node.property(name);
      if (property != null) {
        check(current.property(name, property), place.after(SchemaStep.property(name), resource));
      }
    }
  }

  private static ObjectValue inner(ObjectValue schema, String member) {
    return schema.object(member).orElse(ObjectValue.empty());
  }

  /// Validates a default in metadata with the object around it.
  private void checkInMetadata(SubSchema subSchema, Value value, Place place) {
    String defaultPath = subSchema.path() + ".default";
    ObjectValue object =
        SchemaStep.nest(value, place.inMetadata()) instanceof ObjectValue wrapped
            ? wrapped
            : ObjectValue.empty();
    object = object.has("kind") ? object : object.with("kind", Value.of("Validation"));
    object =
        object.has("apiVersion") ? object : object.with("apiVersion", Value.of("validation/v1"));
    String prefix = "must result in valid metadata: ";
    try {
      withDecodedMetadata(object, place.schema());
    } catch (MalformedMetadataException malformed) {
      errors.add(
          FieldError.invalid(defaultPath, GoValues.errorText(value), prefix + malformed.error()));
      return;
    }
    List<FieldError> found = EmbeddedResources.errors(version, object, place.schema());
    if (found.isEmpty()) {
      checkValue(subSchema, value);
      return;
    }
    String messages =
        found.stream().map(FieldError::toString).distinct().collect(Collectors.joining(", "));
    errors.add(
        FieldError.invalid(
            defaultPath,
            GoValues.errorText(value),
            prefix + (found.size() == 1 ? messages : "[" + messages + "]")));
  }

  /// Returns a value whose metadata has only known fields, which must have the right types.
  private static Value withDecodedMetadata(Value value, SchemaNode schema)
      throws MalformedMetadataException {
    return new ObjectCoercer(Set.of(Step.DECODE_METADATA)).decodePart(value, schema);
  }

  /// Validates a default that is not in metadata, but may contain embedded objects with metadata.
  private void checkOutsideMetadata(SubSchema subSchema, Value written) {
    String defaultPath = subSchema.path() + ".default";
    SchemaNode node = subSchema.node();
    // Upstream decodes the default in place, so even its earlier error shows the result.
    Value value = written;
    Optional<FieldError> malformed = Optional.empty();
    try {
      value = withDecodedMetadata(written, node);
    } catch (MalformedMetadataException e) {
      malformed = Optional.of(withPathPrefix(defaultPath, e.error()));
    }
    if (reportsUnknown && hasUnknownFields(written, node)) {
      errors.add(
          FieldError.invalid(
              defaultPath, GoValues.errorText(value), "must not have unknown fields"));
    }
    if (malformed.isPresent()) {
      errors.add(malformed.get());
      return;
    }
    List<FieldError> found = EmbeddedResources.errors(version, written, node);
    if (found.isEmpty()) {
      checkValue(subSchema, written);
    } else {
      found.forEach(error -> errors.add(withPathPrefix(defaultPath, error)));
    }
  }

  private static boolean hasUnknownFields(Value value, SchemaNode schema) {
    try {
      return !new ObjectCoercer(Set.of(Step.PRUNE)).decodePart(value, schema).equals(value);
    } catch (MalformedMetadataException e) {
      throw new IllegalStateException("pruning decodes no metadata", e);
    }
  }

  /// Validates a default against its schema, and then against the CEL rules of the schema.
  private void checkValue(SubSchema subSchema, Value value) {
    String defaultPath = subSchema.path() + ".default";
    List<FieldError> found = ValueValidator.errors(defaultPath, value, subSchema.node());
    errors.addAll(found);
    RuleNode rules = subSchema.rules();
    if (found.isEmpty() && rules != null) {
      RuleEvaluation.DefaultResult result =
          RuleEvaluation.defaultErrors(version, rules, value, budget);
      result.errors().forEach(error -> errors.add(withPathPrefix(defaultPath, error)));
      budget = result.budget();
    }
  }

  /// Puts the path of a default before the path of an error within it.
  private static FieldError withPathPrefix(String defaultPath, FieldError error) {
    String path = error.path();
    String separator = path.startsWith("[") ? "" : ".";
    return new FieldError(
        error.type(),
        path.equals(ValueValidator.NO_PATH) ? defaultPath : defaultPath + separator + path,
        error.body());
  }
}
