package io.binnacle.structural;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.metadata.ObjectMetaRules;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.metadata.SharedDeclaredRules;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.schema.TypeMetaErrors;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Prepares and validates writes of a custom resource in one version, as upstream's
/// `customResourceStrategy` and, for writes to `/status`, `statusStrategy`.
///
/// After decoding, defaults and mutating admission, a write calls
///
/// | | |
/// |---|---|
/// | a new object | [#prepareForCreate], [#validate], [#warnings] |
/// | an update, also through `/scale` | [#prepareForUpdate], [#validateUpdate], [#warnings] |
/// | an update through `/status` | [#prepareForStatusUpdate], [#validateStatusUpdate] |
///
/// These methods validate metadata only as far as upstream's strategy does. The caller applies the
/// rules that hold for the metadata of all kinds (upstream's `BeforeCreate` and `BeforeUpdate`).
/// Immutable and thread-safe.
public final class CustomResourceStrategy {
  private static final String STATUS = "status";
  private static final Set<String> STANDARD_FINALIZERS =
      Set.of("orphan", "foregroundDeletion", "kubernetes");

  private final GroupVersionKind kind;
  private final boolean namespaced;
  private final StructuralSchema schema;
  private final boolean hasStatus;
  private final Optional<ScaleSubresource> scale;

  /// @param kind the type of the objects
  /// @param schema the schema of the version
  /// @param hasStatus whether the version has the subresource `status`
  /// @param scale the subresource `scale`; empty if the version has none
  public CustomResourceStrategy(
      GroupVersionKind kind,
      boolean namespaced,
      StructuralSchema schema,
      boolean hasStatus,
      Optional<ScaleSubresource> scale) {
    this.kind = kind;
    this.namespaced = namespaced;
    this.schema = schema;
    this.hasStatus = hasStatus;
    this.scale = scale;
  }

  /// Sets the first generation of a new object. Drops the status if only `/status` can set it.
  public ObjectValue prepareForCreate(ObjectValue object) {
    return (hasStatus ? object.without(STATUS) : object)
        .withAt(NumberValue.of(1), "metadata", "generation");
  }

  /// Raises the generation if anything but metadata changed. Restores the old status if only
  /// `/status` can set it.
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old) {
    ObjectValue prepared = hasStatus ? withMember(object, STATUS, old.get(STATUS)) : object;
    return prepared.without("metadata").equals(old.without("metadata"))
        ? prepared
        : prepared.withAt(
            NumberValue.of(old.integer("metadata", "generation").orElse(0L) + 1),
            "metadata",
            "generation");
  }

  /// Restores everything from the old object except the status and the field managers.
  public ObjectValue prepareForStatusUpdate(ObjectValue object, ObjectValue old) {
    ObjectValue metadata =
        withMember(
            old.object("metadata").orElse(ObjectValue.empty()),
            "managedFields",
            object.at("metadata", "managedFields"));
    return withMember(old.with("metadata", metadata), STATUS, object.get(STATUS));
  }

  private static ObjectValue withMember(ObjectValue object, String name, Optional<Value> value) {
    return value.isPresent() ? object.with(name, value.get()) : object.without(name);
  }

  /// Validates a new object.
  public List<FieldError> validate(ObjectValue object) {
    List<FieldError> errors = TypeMetaErrors.mismatches(object, kind);
    if (errors.isEmpty()) {
      errors.addAll(
          SharedDeclaredRules.appliedToMetadata(
              schema.version(),
              ObjectMetaRules.errorsOnCreate(
                  schema.version(), ObjectNameRule.DNS_SUBDOMAIN, namespaced, object)));
      errors.addAll(schema.valueErrors(object));
      scale.ifPresent(s -> errors.addAll(s.specErrors(object)));
      scale.ifPresent(s -> errors.addAll(s.statusErrors(object)));
    }
    schema.addStructureErrors(object, errors);
    return errors;
  }

  /// Validates an update. Errors in unchanged parts are ignored.
  ///
  /// @param warnings receives the violations of rules in unchanged parts
  public List<FieldError> validateUpdate(
      ObjectValue object, ObjectValue old, Consumer<String> warnings) {
    List<FieldError> errors = TypeMetaErrors.mismatches(object, kind);
    if (errors.isEmpty()) {
      errors.addAll(metadataErrors(object, old));
      errors.addAll(schema.valueErrors(object, old));
      scale.ifPresent(s -> errors.addAll(s.specErrors(object)));
      scale.ifPresent(s -> errors.addAll(s.statusErrors(object)));
    }
    schema.addStructureErrors(object, old, errors, warnings);
    return errors;
  }

  /// Validates an update through `/status`, where only the status can have changed.
  ///
  /// @param warnings receives the violations of rules in unchanged parts
  public List<FieldError> validateStatusUpdate(
      ObjectValue object, ObjectValue old, Consumer<String> warnings) {
    List<FieldError> errors = TypeMetaErrors.mismatches(object, kind);
    if (errors.isEmpty()) {
      errors.addAll(metadataErrors(object, old));
      errors.addAll(schema.statusErrors(object, old));
      scale.ifPresent(s -> errors.addAll(s.statusErrors(object)));
    }
    schema.addDuplicatesAndRuleErrors(object, old, errors, warnings);
    return errors;
  }

  private List<FieldError> metadataErrors(ObjectValue object, ObjectValue old) {
    return SharedDeclaredRules.appliedToMetadata(
        schema.version(),
        ObjectMetaRules.errorsOnUpdate(
            object, old, ObjectMetaRules.CommonErrors.of(schema.version(), object)));
  }

  /// Returns warnings about the names of new finalizers.
  ///
  /// @param old the stored object; empty on creation
  public static List<String> warnings(ObjectValue object, ObjectValue old) {
    Set<String> added = new TreeSet<>(object.texts("metadata", "finalizers"));
    old.texts("metadata", "finalizers").forEach(added::remove);
    List<String> warnings = new ArrayList<>();
    for (String finalizer : added) {
      String subject = "metadata.finalizers: " + FieldError.quote(finalizer) + ": ";
      NameRules.labelKey(finalizer).forEach(error -> warnings.add(subject + error));
      if (finalizer.indexOf('/') < 0 && !STANDARD_FINALIZERS.contains(finalizer)) {
        warnings.add(
            subject
                + "prefer a domain-qualified finalizer name "
                + (finalizer.indexOf('.') < 0 ? "" : "including a path (/) ")
                + "to avoid accidental conflicts with other finalizer writers");
      }
    }
    return warnings;
  }
}
