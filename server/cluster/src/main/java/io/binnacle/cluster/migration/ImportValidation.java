package io.binnacle.cluster.migration;

import io.binnacle.apimachinery.codec.DecoderInput;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.metadata.ObjectMetaRules;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.apis.kind.ClusterLookups;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.structural.StructuralSchema;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/// Validates stored objects by the rules for new ones, without those about other objects or about
/// who writes. Confined to one thread.
public final class ImportValidation {
  private final KubernetesVersion kubernetesVersion;
  private final Instant now;
  private final Map<GroupVersionResource, Strategy> strategies = new HashMap<>();

  /// By the name of the definition and the version.
  private final Map<List<String>, StructuralSchema> schemas = new HashMap<>();

  public ImportValidation(KubernetesApi kubernetes, Instant now, RandomGenerator random) {
    this.kubernetesVersion = kubernetes.features().version();
    this.now = now;
    ClusterLookups lookups = ClusterLookups.permissive(random);
    for (KindDefinition kind : kubernetes.kinds()) {
      strategies.put(kind.resource().address(), kind.strategy().apply(lookups));
    }
  }

  /// Validates an object that a server has stored.
  public List<FieldError> ofBuiltIn(ServedResource resource, ObjectValue stored) {
    // A Pod gets these only after its creation.
    ObjectValue object = stored.withoutAt("spec", "ephemeralContainers");
    List<FieldError> errors =
        resource.validateCreate(
            object, object, strategy(resource).validate(object, context(object)));
    return errors.isEmpty() ? resource.validateNameAfterOtherRules(object) : errors;
  }

  /// Validates an object that no server has prepared yet.
  public List<FieldError> ofNewBuiltIn(ServedResource resource, ObjectValue decoded) {
    Strategy strategy = strategy(resource);
    ObjectValue object =
        Metadata.withUid(
            strategy.normalize(resource.withDefaults(decoded)), new UUID(0, 0), now.toString());
    try {
      object = resource.withoutDisabledFields(object, Optional.empty());
      object = resource.withDefaults(strategy.prepareForCreate(object, context(object)));
      object = strategy.allocate(object, Optional.empty(), context(object));
    } catch (ApiException dependsOnTheCluster) {
      // For example, a Service with a cluster IP that only some clusters have.
      return List.of();
    }
    return ofBuiltIn(resource, resource.normalize(object));
  }

  private Strategy strategy(ServedResource resource) {
    return Objects.requireNonNull(strategies.get(resource.definition().address()));
  }

  private WriteContext context(ObjectValue object) {
    return new WriteContext(
        new UserInfo("", "", List.of(), Map.of()),
        "create",
        new ObjectKey(
            object.text("metadata", "namespace").orElse(""),
            object.text("metadata", "name").orElse("")),
        now,
        /* dryRun= */ true,
        /* isIdleApply= */ () -> false,
        _ -> {},
        ObjectValue.empty(),
        DecoderInput.NONE);
  }

  public List<FieldError> ofCustom(ObjectValue definition, ObjectValue object) {
    String apiVersion = object.text("apiVersion").orElse("");
    String group = definition.text("spec", "group").orElse("");
    boolean isNamespaced = !definition.text("spec", "scope").orElse("").equals("Cluster");
    for (ObjectValue version : definition.objects("spec", "versions")) {
      if (apiVersion.equals(group + "/" + version.text("name").orElse(""))) {
        StructuralSchema schema =
            schemas.computeIfAbsent(
                List.of(definition.text("metadata", "name").orElse(""), apiVersion),
                _ ->
                    StructuralSchema.of(
                        kubernetesVersion,
                        version.object("schema", "openAPIV3Schema").orElse(ObjectValue.empty()),
                        definition.flag("spec", "preserveUnknownFields")));
        List<FieldError> errors =
            new ArrayList<>(
                ObjectMetaRules.errorsOnCreate(
                    kubernetesVersion, ObjectNameRule.PATH_SEGMENT, isNamespaced, object));
        errors.addAll(schema.validate(schema.decodeStored(object)));
        return errors;
      }
    }
    return List.of(FieldError.invalid("apiVersion", apiVersion, "the CRD has no such version"));
  }
}
