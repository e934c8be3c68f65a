package io.binnacle.kernel.catalog;

import io.binnacle.kernel.conversion.BuiltInConversions;
import io.binnacle.kernel.conversion.Conversion;
import io.binnacle.kernel.defaults.BuiltInDefaults;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.lazy.Lazy;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.schema.IllTypedException;
import io.binnacle.kernel.schema.NormalizedObject;
import io.binnacle.kernel.schema.ObjectNormalizer;
import io.binnacle.kernel.schema.OmittedEmptyFields;
import io.binnacle.kernel.schema.SemanticEquality;
import io.binnacle.kernel.schema.StorageRoundTrip;
import io.binnacle.kernel.schema.StructSchema;
import io.binnacle.kernel.strategy.BuiltInStrategies;
import io.binnacle.kernel.strategy.DisabledFields;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.kernel.structural.ScaleSubresource;
import io.binnacle.kernel.table.TablePrinter;
import io.binnacle.kernel.table.TablePrinters;
import io.binnacle.kernel.validation.BuiltInRules;
import io.binnacle.kernel.validation.FinalizerRules;
import io.binnacle.kernel.validation.MetadataRules;
import io.binnacle.kernel.validation.MetadataUpdateRules;
import io.binnacle.kernel.warning.BuiltInWarnings;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A built-in resource in one of its versions. Its strategy, defaults, validation and so on come
/// from the tables in the packages `strategy`, `defaults`, `validation` and others. The parts that
/// go through its schema are made on first use, since a start writes few resources.
final class BuiltInResource implements ServedResource {
  /// The warnings for deprecated resources.
  private static final Map<String, String> DEPRECATIONS =
      Map.of(
          "endpoints",
          "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",
          "componentstatuses",
          "v1 ComponentStatus is deprecated in v1.19+");

  private final ResourceDefinition definition;
  private final StructSchema schema;

  /// The resource's name in the tables, such as `pods` or `deployments.apps`.
  private final String name;

  private final Strategy strategy;
  private final BuiltInDefaults defaults;
  private final Lazy<StorageRoundTrip> storageRoundTrip;
  private final Lazy<SemanticEquality> equality;
  private final Optional<Conversion> conversion;
  private final Lazy<FieldManagers> fieldManagers;
  private final TablePrinter tablePrinter;
  private final TablePrinter scalePrinter;
  private final StorageConversion storageConversion;

  /// The tables that resources take their parts from.
  ///
  /// @param byKind the built-in resources by kind; complete only when all have been created
  record Tables(
      BuiltInStrategies strategies,
      BuiltInDefaults defaults,
      TablePrinters printers,
      Map<GroupVersionResource, ResourceDefinition> definitions,
      Map<GroupVersionKind, BuiltInResource> byKind) {
    private StructSchema schemaOf(GroupVersionResource address) {
      return Optional.ofNullable(definitions.get(address)).orElseThrow().schema();
    }
  }

  BuiltInResource(ResourceDefinition definition, Tables tables) {
    this.definition = definition;
    this.schema = definition.schema();
    this.name = definition.address().qualifiedResource();
    this.strategy = tables.strategies().of(name);
    this.defaults = tables.defaults();
    this.storageRoundTrip =
        new Lazy<>(() -> new StorageRoundTrip(definition.address().group(), schema));
    this.equality = new Lazy<>(() -> new SemanticEquality(schema));
    this.conversion = BuiltInConversions.of(definition.address());
    this.tablePrinter = tables.printers().printer(name);
    this.scalePrinter = tables.printers().printer("scale");
    this.storageConversion =
        conversion
            .<StorageConversion>map(
                known ->
                    new BuiltInStorageConversion(known, schema, tables.schemaOf(known.storage())))
            .orElse(StorageConversion.none());
    this.fieldManagers =
        new Lazy<>(
            () ->
                new FieldManagers(
                    new BuiltInVersionConverter(this, tables.byKind()),
                    definition.kind(),
                    FieldManagers.zero(definition.kind(), schema),
                    subresource -> BuiltInResetFields.of(name, subresource, strategy.traits())));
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
  public Optional<StoredDefinition> customResourceDefinition() {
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
  public NormalizedObject decode(ObjectValue document) throws IllTypedException {
    return ObjectNormalizer.normalize(document, schema);
  }

  @Override
  public ObjectValue normalize(ObjectValue object) {
    return normalize(object, schema);
  }

  private static ObjectValue normalize(ObjectValue object, StructSchema schema) {
    try {
      return ObjectNormalizer.normalize(object, schema).object();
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
  public OmittedEmptyFields omittedEmptyFields(ObjectValue document) {
    return OmittedEmptyFields.of(document, schema);
  }

  @Override
  public ObjectValue withDefaults(ObjectValue object) {
    return defaults.apply(schema, object);
  }

  @Override
  public ObjectValue withoutDisabledFields(ObjectValue object, Optional<ObjectValue> old) {
    return DisabledFields.drop(name, object, old);
  }

  @Override
  public ObjectValue afterStorage(ObjectValue object) {
    return storageRoundTrip.get().of(object);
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
      ObjectValue object, ObjectValue shown, WriteContext context) {
    List<FieldError> errors = new ArrayList<>(MetadataRules.validateCreate(definition, object));
    errors.addAll(FinalizerRules.check(definition, object));
    errors.addAll(strategy.validate(object, context));
    errors.addAll(
        BuiltInRules.validateCreate(name, inValidatedVersion(object), inValidatedVersion(shown)));
    return errors;
  }

  @Override
  public List<FieldError> validateNameAfterOtherRules(ObjectValue object) {
    return MetadataRules.checkLast(definition, object);
  }

  @Override
  public List<FieldError> validateUpdate(ObjectUpdate update, List<FieldError> strategyErrors) {
    List<FieldError> kindErrors = new ArrayList<>(strategyErrors);
    kindErrors.addAll(
        BuiltInRules.validateUpdate(
            name,
            update.subresource(),
            inValidatedVersion(update.object()),
            inValidatedVersion(update.shown()),
            inValidatedVersion(update.comparable())));
    return MetadataUpdateRules.check(
        definition, update.subresource(), update.object(), update.old(), kindErrors);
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
    GroupVersionResource validated = storageAddress();
    return new GroupVersionKind(validated.group(), validated.version(), definition.kind().kind());
  }

  @Override
  public List<String> createWarnings(ObjectValue object) {
    return BuiltInWarnings.onCreate(name, object);
  }

  @Override
  public List<String> updateWarnings(ObjectUpdate update) {
    return BuiltInWarnings.onUpdate(
        name, update.subresource(), update.object(), update.comparable());
  }

  @Override
  public Optional<String> deprecationWarning() {
    return Optional.ofNullable(DEPRECATIONS.get(name));
  }

  @Override
  public FieldManagers fieldManagers() {
    return fieldManagers.get();
  }

  @Override
  public TablePrinter tablePrinter() {
    return tablePrinter;
  }

  @Override
  public TablePrinter scalePrinter() {
    return scalePrinter;
  }

  @Override
  public String selectableField(String label) {
    return BuiltInFieldLabels.fieldOf(definition.kind(), label);
  }

  @Override
  public Optional<ScaleSubresource> customScale() {
    return Optional.empty();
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
      Conversion conversion, StructSchema served, StructSchema storage)
      implements StorageConversion {
    @Override
    public ObjectValue toStorage(ObjectValue object) {
      return normalize(conversion.toStorage(object), storage);
    }

    @Override
    public ObjectValue toServed(ObjectValue stored) {
      return normalize(conversion.fromStorage(stored), served);
    }
  }
}
