package io.binnacle.apis.kind;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.apimachinery.rawextension.EmbeddedJson;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.NormalizedObject;
import io.binnacle.apimachinery.schema.ObjectNormalizer;
import io.binnacle.apimachinery.schema.OmittedEmptyFields;
import io.binnacle.apimachinery.schema.SemanticEquality;
import io.binnacle.apimachinery.schema.StorageRoundTrip;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.table.TablePrinter;
import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.apis.conversion.Conversion;
import io.binnacle.apis.conversion.FieldMapping;
import io.binnacle.apis.defaults.Defaulter;
import io.binnacle.apis.scale.WorkloadScale;
import io.binnacle.kernel.catalog.FieldManagers;
import io.binnacle.kernel.catalog.ObjectUpdate;
import io.binnacle.kernel.catalog.ScaleConversion;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.catalog.StoredCrd;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Serves a [KindDefinition]. The parts that go through its schema are created on first use, since
/// a start writes few resources.
public final class BuiltInResource implements ServedResource {

  private final KindDefinition kind;
  private final Defaulter defaulter;
  private final ResourceDefinition definition;
  private final StructSchema schema;

  private final Strategy strategy;
  private final Lazy<StorageRoundTrip> storageRoundTrip;
  private final Lazy<SemanticEquality> equality;
  private final Optional<Conversion> conversion;
  private final Optional<FieldMapping> mapping;
  private final Lazy<FieldManagers> fieldManagers;
  private final StorageConversion storageConversion;

  /// @param byKind all built-in resources; complete only when all have been created
  private BuiltInResource(
      KindDefinition kind, Defaulter defaulter, Map<GroupVersionKind, BuiltInResource> byKind) {
    this.kind = kind;
    this.defaulter = defaulter;
    this.definition = kind.resource();
    this.schema = definition.schema();
    this.strategy = kind.strategy().apply(ClusterLookups.UNBOUND);
    this.storageRoundTrip =
        new Lazy<>(() -> new StorageRoundTrip(definition.address().group(), schema));
    this.equality = new Lazy<>(() -> new SemanticEquality(schema));
    this.conversion = kind.conversion();
    this.mapping = FieldMapping.of(conversion);
    this.storageConversion =
        conversion
            .<StorageConversion>map(
                known ->
                    new BuiltInStorageConversion(
                        known,
                        schema,
                        KubernetesRelease.of(kind.features()).schemaOf(storageKind()),
                        kind.hiddenFields().embeddedJsonPaths()))
            .orElse(kind.hiddenFields());
    this.fieldManagers =
        new Lazy<>(
            () ->
                new FieldManagers(
                    new BuiltInVersionConverter(this, byKind),
                    definition.kind(),
                    FieldManagers.zero(definition.kind(), schema),
                    kind.resetFields()));
  }

  /// Returns the resources of kinds, in the same order.
  public static List<BuiltInResource> all(List<KindDefinition> kinds, Defaulter defaulter) {
    Map<GroupVersionKind, BuiltInResource> byKind = new LinkedHashMap<>();
    for (KindDefinition kind : kinds) {
      byKind.put(kind.resource().kind(), new BuiltInResource(kind, defaulter, byKind));
    }
    return List.copyOf(byKind.values());
  }

  @Override
  public ResourceDefinition definition() {
    return definition;
  }

  @Override
  public List<String> discoveryVerbs() {
    return definition.verbs();
  }

  @Override
  public GroupVersionKind storageKind() {
    GroupVersionResource storage = storageAddress();
    return new GroupVersionKind(storage.group(), storage.version(), definition.kind().kind());
  }

  @Override
  public Optional<StoredCrd> customResourceDefinition() {
    return Optional.empty();
  }

  @Override
  public Strategy strategy() {
    return strategy;
  }

  @Override
  public Optional<StructSchema> goType() {
    return Optional.of(schema);
  }

  @Override
  public NormalizedObject decode(ObjectValue document, ObjectValue known) throws IllTypedException {
    return ObjectNormalizer.normalize(document, schema, known);
  }

  @Override
  public ObjectValue normalize(ObjectValue object, ObjectValue known) {
    return normalize(object, schema, known);
  }

  private static ObjectValue normalize(ObjectValue object, StructSchema schema, ObjectValue known) {
    try {
      return ObjectNormalizer.normalize(object, schema, known).object();
    } catch (IllTypedException broken) {
      throw ApiErrors.internal(String.valueOf(broken.getMessage()), broken);
    }
  }

  /// Normalizes an object, or returns it unchanged if it has values of wrong types.
  ObjectValue normalizeIfWellTyped(ObjectValue object) {
    try {
      return ObjectNormalizer.normalize(object, schema).object();
    } catch (IllTypedException illTyped) {
      return object;
    }
  }

  @Override
  public OmittedEmptyFields omittedEmptyFields(ObjectValue document, ObjectValue decoded) {
    return OmittedEmptyFields.of(document, schema, decoded);
  }

  @Override
  public ObjectValue withDefaults(ObjectValue object, ObjectValue known) {
    return defaulter.apply(schema, object, known);
  }

  @Override
  public ObjectValue withDefaults(StructSchema type, ObjectValue object) {
    return defaulter.apply(type, object);
  }

  @Override
  public ObjectValue completeStored(ObjectValue stored) {
    try {
      NormalizedObject decoded = decode(stored);
      ObjectValue known = decoded.unknownFields().isEmpty() ? stored : decoded.object();
      ObjectValue complete = withDefaults(known);
      return complete.equals(known) ? known : normalize(complete);
    } catch (IllTypedException illTyped) {
      // An update can still replace the value.
      return stored;
    }
  }

  @Override
  public ObjectValue withoutDisabledFields(ObjectValue object, Optional<ObjectValue> old) {
    ObjectValue kept = kind.withoutDisabledFields(mapped(object), old.map(this::mapped));
    return mapping.map(known -> known.fromStorage(kept)).orElse(kept);
  }

  @Override
  public ObjectValue afterStorage(ObjectValue object, ObjectValue known) {
    return storageRoundTrip.get().of(object, known);
  }

  @Override
  public boolean isComplete(ObjectValue object, ObjectValue known) {
    try {
      return Subtrees.isSame(decode(object, known).object(), object)
          && Subtrees.isSame(withDefaults(object, known), object)
          && Subtrees.isSame(afterStorage(object, known), object);
    } catch (IllTypedException illTyped) {
      return false;
    }
  }

  @Override
  public ObjectValue alignNotation(ObjectValue stored, ObjectValue updated) {
    return equality.get().alignNotation(stored, updated);
  }

  @Override
  public boolean hasOneNotation() {
    return equality.get().isPlainEquality();
  }

  @Override
  public List<FieldError> validateCreate(
      ObjectValue object, ObjectValue shown, List<FieldError> strategyErrors) {
    return validateCreate(object, shown, ObjectValue.empty(), strategyErrors);
  }

  @Override
  public List<FieldError> validateCreate(
      ObjectValue object, ObjectValue shown, ObjectValue valid, List<FieldError> strategyErrors) {
    List<FieldError> errors = new ArrayList<>(kind.metadata().validateCreate(object, valid));
    errors.addAll(kind.metadata().checkFinalizers(object));
    errors.addAll(strategyErrors);
    errors.addAll(
        kind.validateCreate(
            inValidatedVersion(object), inValidatedVersion(shown), validForRules(valid)));
    return kind.withDeclaredErrors(errors, mapped(object), Optional.empty());
  }

  @Override
  public List<FieldError> validateNameAfterOtherRules(ObjectValue object) {
    List<FieldError> errors = kind.metadata().checkLast(object);
    return errors.isEmpty()
        ? errors
        : kind.withDeclaredErrors(errors, mapped(object), Optional.empty());
  }

  @Override
  public List<FieldError> validateUpdate(ObjectUpdate update, List<FieldError> strategyErrors) {
    List<FieldError> kindErrors = new ArrayList<>(strategyErrors);
    kindErrors.addAll(
        kind.validateUpdate(
            update.subresource(),
            inValidatedVersion(update.object()),
            inValidatedVersion(update.shown()),
            inValidatedVersion(update.comparable()),
            validForRules(update.valid())));
    List<FieldError> errors =
        kind.metadata()
            .validateUpdate(
                update.subresource(), update.object(), update.old(), update.valid(), kindErrors);
    return kind.withDeclaredErrors(
        errors, mapped(update.object()), Optional.of(mapped(update.comparable())));
  }

  /// The rules of a converted kind see other trees than the valid object has.
  private ObjectValue validForRules(ObjectValue valid) {
    return conversion.isPresent() ? ObjectValue.empty() : valid;
  }

  /// Returns an object with its fields where the kind's definition expects them.
  private ObjectValue mapped(ObjectValue object) {
    return mapping.map(known -> known.toStorage(object)).orElse(object);
  }

  private ObjectValue inValidatedVersion(ObjectValue object) {
    return conversion
        .filter(Conversion::isValidatedInStorageVersion)
        .map(known -> known.toStorage(object))
        .orElse(object);
  }

  /// Returns the kind in validation errors. Events of both groups are validated as those of the
  /// core group.
  @Override
  public GroupVersionKind validatedKind() {
    return storageKind();
  }

  @Override
  public List<String> createWarnings(ObjectValue object) {
    return kind.createWarnings(mapped(object));
  }

  @Override
  public List<String> updateWarnings(ObjectUpdate update) {
    return kind.updateWarnings(
        update.subresource(), mapped(update.object()), mapped(update.comparable()));
  }

  @Override
  public Optional<String> deprecationWarning() {
    return kind.deprecation().map(Deprecation::warning);
  }

  @Override
  public String removedRelease() {
    return kind.deprecation().map(Deprecation::removedRelease).orElse("");
  }

  @Override
  public FieldManagers fieldManagers() {
    return fieldManagers.get();
  }

  @Override
  public TablePrinter tablePrinter() {
    return kind.printer().get();
  }

  @Override
  public TablePrinter scalePrinter() {
    return WorkloadScale.PRINTER.get();
  }

  @Override
  public Optional<ScaleConversion> scale() {
    return definition
        .subresource("scale")
        .map(_ -> new WorkloadScale(kind.features().version(), definition.address()));
  }

  @Override
  public String selectableField(String label) {
    return kind.fieldLabels().fieldOf(label);
  }

  @Override
  public StorageConversion storageConversion() {
    return storageConversion;
  }

  /// Returns the resource in the version in which its objects are stored.
  GroupVersionResource storageAddress() {
    return conversion.map(Conversion::storage).orElse(definition.address());
  }

  ObjectValue toStorageVersion(ObjectValue object) {
    return conversion.map(known -> known.toStorage(object)).orElse(object);
  }

  ObjectValue fromStorageVersion(ObjectValue object) {
    return conversion.map(known -> known.fromStorage(object)).orElse(object);
  }

  /// The conversion of a resource whose objects are stored in another version.
  private record BuiltInStorageConversion(
      Conversion conversion,
      StructSchema served,
      StructSchema storage,
      List<String> embeddedJsonPaths)
      implements StorageConversion {
    @Override
    public ObjectValue toStorage(ObjectValue object) {
      ObjectValue converted = normalize(conversion.toStorage(object), storage, ObjectValue.empty());
      return ObjectValues.copyMember(
          conversion.withAdditionalFields(converted, object), object, EmbeddedJson.STORED_FIELD);
    }

    @Override
    public boolean isLossy(ObjectValue served) {
      return conversion.isLossy();
    }

    @Override
    public ObjectValue toServed(ObjectValue stored) {
      return normalize(conversion.fromStorage(stored), served, ObjectValue.empty());
    }
  }
}
