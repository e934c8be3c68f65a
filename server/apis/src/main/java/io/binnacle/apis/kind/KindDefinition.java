package io.binnacle.apis.kind;

import io.binnacle.apimachinery.apply.ResetFields;
import io.binnacle.apimachinery.error.DeclaredErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.metadata.SharedDeclaredRules;
import io.binnacle.apimachinery.table.TablePrinter;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.conversion.Conversion;
import io.binnacle.apis.conversion.FieldMapping;
import io.binnacle.apis.defaults.TypeDefault;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.operation.DeletionStrategy;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.RelatedWrites;
import io.binnacle.kernel.operation.ResourceHandlers;
import io.binnacle.kernel.operation.ResourceHandlers.Route;
import io.binnacle.kernel.operation.UpdateObserver;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Everything that is particular to a built-in kind in one API version. Each kind has a class that
/// builds its definition, and one line in `BuiltInApis`:
///
/// ```java
/// KindDefinition.namespaced("coordination.k8s.io/v1", "Lease", "leases")
///     .traits(KindTraits.plain().withCreateOnUpdate())
///     .rules(new LeaseRules())
///     .table(LeaseKind.class, LeaseKind::cells);
/// ```
///
/// Immutable and thread-safe. [KindBuilder] describes the parts.
///
/// @param features those of the control planes that the definition was built for
/// @param disabledFields the fields whose feature gates are disabled
public record KindDefinition(
    KubernetesFeatures features,
    ResourceDefinition resource,
    Optional<Conversion> conversion,
    StorageConversion hiddenFields,
    Optional<Deprecation> deprecation,
    Function<ClusterLookups, Strategy> strategy,
    List<TypeDefault> defaults,
    Supplier<List<GatedFeature>> disabledFields,
    MetadataRules metadata,
    KindRules rules,
    KindWarnings warnings,
    Function<String, ResetFields> resetFields,
    FieldLabels fieldLabels,
    Supplier<TablePrinter> printer,
    DeletionStrategy deletion,
    Function<ApiDependencies, RelatedWrites> relatedWrites,
    Function<ApiDependencies, UpdateObserver> updates,
    Map<Route, Function<ApiDependencies, Operation>> operations) {
  public KindDefinition {
    defaults = List.copyOf(defaults);
    operations = HashTables.copyOf(operations);
  }

  public static KindBuilder namespaced(String apiVersion, String kind, String plural) {
    return new KindBuilder(GroupVersionKind.of(apiVersion, kind), plural, /* namespaced= */ true);
  }

  public static KindBuilder clusterScoped(String apiVersion, String kind, String plural) {
    return new KindBuilder(GroupVersionKind.of(apiVersion, kind), plural, /* namespaced= */ false);
  }

  /// Binds the strategy and the operations of the kind to one server.
  public ResourceHandlers handlers(ApiDependencies server, ClusterLookups lookups) {
    Map<Route, Operation> bound = new HashMap<>();
    operations.forEach((route, operation) -> bound.put(route, operation.apply(server)));
    return new ResourceHandlers(
        strategy.apply(lookups),
        deletion,
        relatedWrites.apply(server),
        updates.apply(server),
        bound);
  }

  /// Returns the object without the fields of disabled features.
  ///
  /// @param old the stored object; empty on creation
  public ObjectValue withoutDisabledFields(ObjectValue object, Optional<ObjectValue> old) {
    ObjectValue result = object;
    for (GatedFeature fields : disabledFields.get()) {
      result = fields.drop(result, old);
    }
    return result;
  }

  /// Validates a new object by the kind's rules.
  ///
  /// @param shown the object as error messages print it
  /// @param valid an object whose subtrees the rules have accepted; may be empty
  public List<FieldError> validateCreate(ObjectValue object, ObjectValue shown, ObjectValue valid) {
    List<FieldError> errors = new ArrayList<>();
    rules.validateCreate(
        ValidatedField.root(object, shown, errors).in(features).knowingValid(valid));
    return errors;
  }

  /// Validates a changed object by the kind's rules.
  ///
  /// @param subresource the subresource that is written; empty for the object itself
  /// @param shown the object as error messages print it
  /// @param valid an object whose subtrees the rules have accepted; may be empty
  public List<FieldError> validateUpdate(
      String subresource,
      ObjectValue object,
      ObjectValue shown,
      ObjectValue old,
      ObjectValue valid) {
    List<FieldError> errors = new ArrayList<>();
    ValidatedField root =
        ValidatedField.root(object, shown, errors).in(features).knowingValid(valid);
    if (subresource.isEmpty() || subresource.equals("scale")) {
      rules.validateUpdate(root, old);
    } else {
      rules.validateSubresourceUpdate(subresource, root, old);
    }
    return errors;
  }

  /// Applies the kind's declared rules to an object that all other rules have validated.
  ///
  /// @param errors the errors of the other rules, those in metadata included
  /// @param old the stored object; empty on creation
  /// @return all errors; since 1.37, each of the given ones only once
  public List<FieldError> withDeclaredErrors(
      List<FieldError> errors, ObjectValue object, Optional<ObjectValue> old) {
    // Most declared rules only repeat other rules, so they accept what those accept.
    if ((errors.isEmpty() && !rules.hasStricterDeclaredRules())
        || !VersionChange.DECLARED_ERRORS.isIn(features)) {
      return errors;
    }
    List<FieldError> declared = new ArrayList<>();
    boolean hasOwnServer = metadata.hasOwnServer();
    boolean hasSharedRules = VersionChange.DECLARED_METADATA_RULES.isIn(features) && !hasOwnServer;
    if (hasSharedRules) {
      declared.addAll(SharedDeclaredRules.ofMetadata(errors));
    }
    rules.validateDeclared(ValidatedField.root(object, declared).in(features), old);
    if (hasSharedRules) {
      declared.addAll(SharedDeclaredRules.ofContent(errors));
    }
    return DeclaredErrors.merge(
        hasOwnServer ? errors : errors.stream().distinct().toList(),
        declared,
        path -> FieldMapping.of(conversion).map(known -> known.servedPath(path)).orElse(path));
  }

  /// Returns the warnings for a client that creates an object.
  public List<String> createWarnings(ObjectValue object) {
    WarningList found = new WarningList();
    warnings.onCreate(ValidatedField.ignoringErrors(object).in(features), found);
    return found.texts();
  }

  /// Returns the warnings for a client that updates an object.
  ///
  /// @param subresource the subresource that is updated; empty for the object itself
  public List<String> updateWarnings(String subresource, ObjectValue object, ObjectValue old) {
    WarningList found = new WarningList();
    ValidatedField updated = ValidatedField.ignoringErrors(object).in(features);
    switch (subresource) {
      case "", "scale" -> warnings.onUpdate(updated, updated.other(old), found);
      case "status" -> warnings.onStatusUpdate(updated, found);
      default -> {
        // The other subresources have no warnings.
      }
    }
    return found.texts();
  }
}
