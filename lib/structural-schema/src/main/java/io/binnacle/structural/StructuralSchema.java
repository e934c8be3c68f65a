package io.binnacle.structural;

import io.binnacle.apimachinery.apply.BuiltInShapes;
import io.binnacle.apimachinery.apply.Shape.ObjectShape;
import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.LargeStackThread;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.NormalizedObject;
import io.binnacle.apimachinery.schema.NumberNormalizer;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.ObjectCoercer.Step;
import io.binnacle.structural.SchemaCompiler.Purpose;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The schema of a custom resource in one version. Decodes objects, sets their defaults and
/// validates them, as the packages below `apiextensions-apiserver/pkg/apiserver/schema` do, with
/// their error messages.
///
/// A request body passes through [#decode] and [#withDefaults], and after admission through
/// [#decodeWithoutPruning] and [#withDefaults]. Then [CustomResourceStrategy] validates it, by this
/// schema and by the rules that do not depend on a schema. An object from the store passes through
/// [#decodeStored], the result of a conversion through [#afterEncoding]. A step skips the subtrees
/// that its input shares with a `known` object.
///
/// Making an instance compiles the schema, which takes long: make it on first use and keep it.
/// Immutable and thread-safe.
public final class StructuralSchema {
  private static final BoundedCache<Source, StructuralSchema> SHARED =
      BoundedCache.whileReferenced();

  private final KubernetesVersion version;
  private final SchemaNode root;

  /// The steps of decoding, except for the one that decodes metadata.
  private final Set<Step> steps;

  private final Optional<ValidationRules> rules;

  /// Everything that a compiled schema depends on.
  private record Source(KubernetesVersion version, String schemaHash, boolean preserves) {}

  private StructuralSchema(
      KubernetesVersion version, SchemaNode root, Set<Step> steps, ObjectValue openApiSchema) {
    this.version = version;
    this.root = root;
    this.steps = steps;
    rules =
        root.has(SchemaNode.HAS_RULES)
            ? Optional.of(new ValidationRules(version, openApiSchema, root))
            : Optional.empty();
  }

  /// Compiles a schema, unless the same one is in use in this process.
  ///
  /// @param version the Kubernetes version, which decides how objects are validated
  /// @param openApiSchema `openAPIV3Schema` of the version, which must be structural; empty if the
  ///   version has none
  /// @param preserveUnknownFields `spec.preserveUnknownFields` of the definition
  public static StructuralSchema of(
      KubernetesVersion version, ObjectValue openApiSchema, boolean preserveUnknownFields) {
    // Schemas may be nested as deeply as request bodies, which is too deep for the caller's stack.
    return LargeStackThread.run(
        () ->
            SHARED.getWithoutWaiting(
                new Source(
                    version, Sha256.hex(JsonWriter.write(openApiSchema)), preserveUnknownFields),
                () -> compile(version, openApiSchema, preserveUnknownFields)));
  }

  private static StructuralSchema compile(
      KubernetesVersion version, ObjectValue openApiSchema, boolean preserves) {
    SchemaNode root = new SchemaCompiler(version, Purpose.RESOURCES).compile(openApiSchema);
    if (preserves) {
      return new StructuralSchema(version, root, Set.of(), openApiSchema);
    }
    ObjectValue pruned = DefaultsPruner.prune(openApiSchema, root);
    return new StructuralSchema(
        version,
        pruned.equals(openApiSchema)
            ? root
            : new SchemaCompiler(version, Purpose.RESOURCES).compile(pruned),
        Set.of(Step.PRUNE, Step.DROP_NULLS),
        openApiSchema);
  }

  KubernetesVersion version() {
    return version;
  }

  /// Decodes an object that a client or a conversion webhook sent. Decodes `metadata` as Go's
  /// `ObjectMeta`. Drops and reports unknown fields, unless the schema preserves them. A whole
  /// float such as `1.0` stays a float, so it differs from the stored `1`.
  ///
  /// @param document an object of the kind
  /// @param known an object that decoding leaves unchanged; may be empty
  /// @throws IllTypedException if the metadata of the object, or of one embedded in it, has the
  ///   wrong type
  public NormalizedObject decode(ObjectValue document, ObjectValue known) throws IllTypedException {
    Value numbers = NumberNormalizer.normalizeKeepingTypes(document, known);
    return decode(
        Subtrees.share((ObjectValue) numbers, document), steps, Step.DECODE_METADATA, known);
  }

  /// Returns an object as it is read after it was written as JSON, without setting defaults.
  ///
  /// @param known an object that this leaves unchanged; may be empty
  public ObjectValue afterEncoding(ObjectValue object, ObjectValue known) throws IllTypedException {
    Value numbers = NumberNormalizer.normalize(object, known);
    return decode(Subtrees.share((ObjectValue) numbers, object), steps, Step.DECODE_METADATA, known)
        .object();
  }

  /// Decodes the result of server-side apply or of an admission plugin. Unknown fields, nulls and
  /// empty metadata stay until the object is read from the store, so they count as changes.
  /// Validation rejects a null: it also stands for an object or list that lost its last member, and
  /// dropping it would remove a field that a manager still owns.
  ///
  /// @param known an object that decoding leaves unchanged; may be empty
  public NormalizedObject decodeWithoutPruning(ObjectValue document, ObjectValue known)
      throws IllTypedException {
    Value numbers = NumberNormalizer.normalizeKeepingTypes(document, known);
    return decode(
        Subtrees.share((ObjectValue) numbers, document), Set.of(), Step.CHECK_METADATA, known);
  }

  private NormalizedObject decode(
      ObjectValue document, Set<Step> chosen, Step metadata, ObjectValue known)
      throws IllTypedException {
    try {
      return coerce(document, chosen, metadata, known);
    } catch (MalformedMetadataException malformed) {
      throw malformed.asIllTyped();
    }
  }

  /// Decodes an object from the store and sets its defaults. The object may have been written when
  /// the definition had another schema.
  public ObjectValue decodeStored(ObjectValue stored) {
    try {
      ObjectValue normalized = (ObjectValue) NumberNormalizer.normalize(stored);
      ObjectValue object =
          coerce(normalized, steps, Step.DROP_MALFORMED_METADATA, ObjectValue.empty()).object();
      return withDefaults(
          object.integer("metadata", "generation").orElse(0L) == 0
              ? object.withAt(NumberValue.of(1), "metadata", "generation")
              : object,
          ObjectValue.empty());
    } catch (IllTypedException | MalformedMetadataException malformed) {
      throw new IllegalStateException("malformed metadata was not dropped", malformed);
    }
  }

  private NormalizedObject coerce(
      ObjectValue object, Set<Step> chosen, Step metadata, ObjectValue known)
      throws IllTypedException, MalformedMetadataException {
    Set<Step> allSteps = EnumSet.of(metadata);
    allSteps.addAll(chosen);
    return new ObjectCoercer(allSteps).decode(object, root, known);
  }

  /// Sets defaults for missing fields, and in place of nulls where the schema is not nullable.
  /// Returns the same instance if nothing changes.
  ///
  /// @param known an object that has its defaults; may be empty
  public ObjectValue withDefaults(ObjectValue object, ObjectValue known) {
    return Defaults.set(object, root, Subtrees.rootCounterpart(known)) instanceof ObjectValue result
        ? result
        : object;
  }

  /// Returns the shape of the objects for server-side apply.
  ///
  /// @param builtIn derives the shape of `ObjectMeta`
  public ObjectShape shape(BuiltInShapes builtIn) {
    return new ApplyShapes(builtIn).ofObject(root, !steps.contains(Step.PRUNE));
  }

  /// Validates a new object by its schema.
  public List<FieldError> validate(ObjectValue object) {
    List<FieldError> errors = new ArrayList<>(valueErrors(object));
    addStructureErrors(object, errors);
    return errors;
  }

  /// Validates a changed object by its schema. Errors in unchanged parts are ignored.
  ///
  /// @param old the object before the update
  /// @param warnings receives the violations of rules in unchanged parts
  public List<FieldError> validateUpdate(
      ObjectValue object, ObjectValue old, Consumer<String> warnings) {
    List<FieldError> errors = new ArrayList<>(valueErrors(object, old));
    addStructureErrors(object, old, errors, warnings);
    return errors;
  }

  List<FieldError> valueErrors(ObjectValue object) {
    return ValueValidator.errors("", object, root);
  }

  List<FieldError> valueErrors(ObjectValue object, ObjectValue old) {
    return ValueValidator.errors("", object, old, root);
  }

  /// Returns the errors in the status alone.
  List<FieldError> statusErrors(ObjectValue object, ObjectValue old) {
    SchemaNode schema = root.property("status");
    Value status = object.get("status").orElse(null);
    return schema == null || status == null
        ? List.of()
        : ValueValidator.errors("status", status, old.get("status").orElse(NullValue.NULL), schema);
  }

  /// Adds the errors of a new object that upstream looks for after [#valueErrors]: those of
  /// embedded objects, duplicates in lists, and violated rules.
  ///
  /// @param errors the errors so far, those in metadata included
  void addStructureErrors(ObjectValue object, List<FieldError> errors) {
    errors.addAll(EmbeddedResources.errors(version, object, root));
    errors.addAll(UniqueItems.errors(object, root));
    addRuleErrors(object, null, errors, _ -> {});
  }

  /// Adds the errors of a changed object that upstream looks for after [#valueErrors].
  void addStructureErrors(
      ObjectValue object, ObjectValue old, List<FieldError> errors, Consumer<String> warnings) {
    errors.addAll(EmbeddedResources.errors(version, object, root));
    addDuplicatesAndRuleErrors(object, old, errors, warnings);
  }

  /// Adds the errors of a changed object that upstream looks for after [#statusErrors]: duplicates
  /// in lists and violated rules, in the whole object.
  void addDuplicatesAndRuleErrors(
      ObjectValue object, ObjectValue old, List<FieldError> errors, Consumer<String> warnings) {
    List<FieldError> duplicates = UniqueItems.errorsInChanges(object, old, root);
    // An object that had duplicates before may keep them, and get more.
    if (!duplicates.isEmpty() && UniqueItems.errors(old, root).isEmpty()) {
      errors.addAll(duplicates);
    }
    addRuleErrors(object, old, errors, warnings);
  }

  /// Adds the errors of rules. Rules expect values that fit the schema, so they are not evaluated
  /// if there are errors such as a wrong type.
  ///
  /// @param old the object before an update; null for a new one
  private void addRuleErrors(
      ObjectValue object,
      @Nullable ObjectValue old,
      List<FieldError> errors,
      Consumer<String> warnings) {
    if (rules.isEmpty()) {
      return;
    }
    if (errors.stream().anyMatch(StructuralSchema::blocksRules)) {
      errors.add(
          FieldError.invalid(
              ValueValidator.NO_PATH,
              "null",
              "some validation rules were not checked because the object was invalid; correct the"
                  + " existing errors to complete validation"));
    } else {
      errors.addAll(rules.get().errors(object, old, warnings));
    }
  }

  private static boolean blocksRules(FieldError error) {
    return switch (error.type()) {
      case NOT_SUPPORTED, REQUIRED, TOO_LONG, TOO_MANY, TYPE_INVALID -> true;
      case NOT_FOUND, DUPLICATE, INVALID, TOO_SHORT, TOO_FEW, FORBIDDEN, INTERNAL -> false;
    };
  }
}
