package io.binnacle.validate;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Upgrades an exported object. An upgrade removes the fields that the old manifest had and the new
/// one omits, but an export also has fields from defaults, controllers and other clients.
final class ExportedUpgrade {
  private static final Pattern DEPLOY_TOOL =
      Pattern.compile(
          "helm|kubectl(-client-side-apply|-create|-replace)?|argocd-.*|(kustomize|helm)-controller");

  /// The cluster fills in immutable fields of these kinds, which no manifest has had.
  private static final Set<String> COMPLETED_BY_CLUSTER =
      Set.of("PersistentVolume", "PersistentVolumeClaim", "Pod");

  private final ManifestClient client;
  private final GroupVersionResource resource;
  private final ProblemCollector report;

  ExportedUpgrade(ManifestClient client, GroupVersionResource resource, ProblemCollector report) {
    this.client = client;
    this.resource = resource;
    this.report = report;
  }

  /// @param oldManifest that of the exported object, if the user has supplied it too
  ObjectValue apply(ManifestObject object, ObjectValue exported, Optional<ObjectValue> oldManifest)
      throws ApiFailure {
    Optional<ObjectValue> owned =
        oldManifest
            .flatMap(old -> fieldsOf(old, object))
            .or(() -> fieldsOfDeployTools(exported))
            .or(() -> lastApplied(exported).flatMap(old -> fieldsOf(old, object)));
    if (owned.isPresent() && tryToOwn(owned.get(), object)) {
      return client.apply(resource, object.value());
    }
    return COMPLETED_BY_CLUSTER.contains(object.groupKind())
        ? client.apply(resource, object.value())
        : replaceOrMerge(object);
  }

  /// Without owners, an omitted field may be removed, or may stay because it is a default.
  private ObjectValue replaceOrMerge(ManifestObject object) throws ApiFailure {
    ObjectValue stored = client.requests().fetch(resource, keyOf(object), "").orElseThrow();
    Optional<ApiFailure> ofKeeping = whyNotMergeable(object);
    try {
      ObjectValue replaced =
          client.replace(resource, ExportedObjects.asReplacement(object, stored));
      ofKeeping.ifPresent(failure -> reportDoubt(object, "keeps", failure));
      return replaced;
    } catch (ApiFailure ofRemoval) {
      ObjectValue merged;
      try {
        merged = client.apply(resource, object.value());
      } catch (ApiFailure ofMerge) {
        throw ofRemoval;
      }
      reportDoubt(object, "removes", ofRemoval);
      return merged;
    }
  }

  /// A merge patch keeps the omitted fields, but not the omitted list items, which are no defaults.
  private Optional<ApiFailure> whyNotMergeable(ManifestObject object) {
    try {
      client.dryRunPatch(resource, keyOf(object), Patch.merge(object.value()));
      return Optional.empty();
    } catch (ApiFailure e) {
      return Optional.of(e);
    }
  }

  private void reportDoubt(ManifestObject object, String action, ApiFailure failure) {
    report.add(
        object.problem(
            Severity.INCOMPLETE,
            "",
            "the upgrade fails if it "
                + action
                + " the fields that this manifest omits; export the old"
                + " object with --show-managed-fields, or add its manifest with --from: "
                + failure.status().message()));
  }

  private static Optional<ObjectValue> lastApplied(ObjectValue exported) {
    Optional<String> text = exported.text("metadata", "annotations", DeployTools.LAST_APPLIED);
    try {
      return text.isPresent()
              && JsonReader.parse(text.get().getBytes(StandardCharsets.UTF_8)).value()
                  instanceof ObjectValue manifest
          ? Optional.of(manifest)
          : Optional.empty();
    } catch (MalformedException e) {
      return Optional.empty();
    }
  }

  /// Lets the server turn a manifest into a set of fields; empty if it no longer fits the object.
  private Optional<ObjectValue> fieldsOf(ObjectValue manifest, ManifestObject object) {
    // A copy of an object keeps the annotation of the original.
    ObjectKey key = keyOf(object);
    ObjectValue named =
        object
            .with(manifest)
            .forApply()
            .withAt(Value.of(key.name()), "metadata", "name")
            .withAt(Value.of(key.namespace()), "metadata", "namespace");
    try {
      return fields(
          client.dryRunApply(resource, named),
          ManifestClient.FIELD_MANAGER::equals,
          "Apply"::equals);
    } catch (ApiFailure e) {
      return Optional.empty();
    }
  }

  private static Optional<ObjectValue> fieldsOfDeployTools(ObjectValue exported) {
    return fields(exported, DEPLOY_TOOL.asMatchPredicate(), _ -> true);
  }

  private static Optional<ObjectValue> fields(
      ObjectValue object, Predicate<String> manager, Predicate<String> operation) {
    return object.objects("metadata", "managedFields").stream()
        .filter(entry -> !entry.has("subresource"))
        .filter(entry -> entry.text("manager").filter(manager).isPresent())
        .filter(entry -> entry.text("operation").filter(operation).isPresent())
        .flatMap(entry -> entry.object("fieldsV1").stream())
        .reduce(ExportedUpgrade::union);
  }

  private static ObjectValue union(ObjectValue first, ObjectValue second) {
    ObjectValue all = first;
    for (String name : second.names()) {
      all =
          all.with(
              name,
              union(
                  first.object(name).orElse(ObjectValue.empty()),
                  second.object(name).orElse(ObjectValue.empty())));
    }
    return all;
  }

  /// Leaves the object with one field manager, which is the client.
  private boolean tryToOwn(ObjectValue fields, ManifestObject object) {
    ObjectValue entry =
        ObjectValue.builder()
            .put("manager", ManifestClient.FIELD_MANAGER)
            .put("operation", "Apply")
            .put("apiVersion", object.type().apiVersion())
            .put("fieldsType", "FieldsV1")
            .put("fieldsV1", fields)
            .build();
    ObjectValue patch =
        ObjectValue.empty().withAt(ListValue.of(entry), "metadata", "managedFields");
    try {
      client.requests().patch(resource, keyOf(object), "", Patch.merge(patch));
      return true;
    } catch (ApiFailure deniedByPolicy) {
      return false;
    }
  }

  private static ObjectKey keyOf(ManifestObject object) {
    return new ObjectKey(Metadata.text(object.value(), "namespace"), object.name());
  }
}
