package io.binnacle.validate;

import io.binnacle.manifests.ExportedServices;
import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ObjectId;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Writes objects as an installation or an upgrade would, but stores nothing that makes the server
/// connect to another one.
final class ValidationWriter {
  private static final ObjectValue AT_ONCE =
      ObjectValue.builder()
          .put("gracePeriodSeconds", 0)
          .put("propagationPolicy", "Background")
          .build();

  private final ManifestClient client;
  private final Map<String, ManifestObject> crds;
  private final ProblemCollector report;

  /// The installed objects, as they were exported and as they were written.
  private final Map<ObjectId, ObjectValue> exported = new HashMap<>();

  private final Map<ObjectId, ObjectValue> oldManifests = new HashMap<>();

  /// @param crds by the kind that they define
  ValidationWriter(
      ManifestClient client, Map<String, ManifestObject> crds, ProblemCollector report) {
    this.client = client;
    this.crds = crds;
    this.report = report;
  }

  /// Sets up the cluster for an upgrade. Exported objects must come before their manifests.
  ///
  /// @return empty for the manifest of an exported object
  Optional<ObjectValue> install(ManifestObject object, GroupVersionResource resource)
      throws ApiFailure {
    ObjectId id = Footprint.idOf(object);
    if (exported.containsKey(id)) {
      oldManifests.put(id, object.value());
      return Optional.empty();
    }
    if (isNeverStored(object)) {
      return Optional.of(client.dryRunCreate(resource, object.forApply()));
    }
    ManifestObject adapted = object.with(withoutBackends(object, resource));
    boolean exists = makeRoom(object, resource);
    ObjectValue stored = store(adapted, resource, exists);
    if (object.isExported() && !exists) {
      exported.put(id, object.value());
    }
    return Optional.of(stored);
  }

  /// Installs or upgrades an object of the input, and reports what fails only with some clients.
  ObjectValue write(ManifestObject written, GroupVersionResource resource) throws ApiFailure {
    ManifestObject object = written.with(written.forApply());
    if (isNeverStored(object)) {
      return client.dryRunCreate(resource, object.value());
    }
    ManifestObject adapted = object.with(withoutBackends(object, resource));
    Optional<ObjectValue> updated =
        DeployTools.isForcedByFlux(object) && !DeployTools.isHook(object)
            ? tryToUpdate(adapted, resource)
            : Optional.empty();
    ObjectValue stored;
    if (updated.isPresent()) {
      stored = updated.get();
    } else if (!makeRoom(object, resource)) {
      stored = client.create(resource, adapted.value());
    } else if (DeployTools.isNeverUpdated(object)) {
      stored = client.apply(resource, adapted.value());
    } else {
      stored = update(adapted, resource, report);
    }
    Optional<ObjectValue> copy = AdmissionPolicies.warningCopy(object);
    if (copy.isPresent() && !object.name().isEmpty()) {
      client.apply(resource, copy.get());
    }
    return stored;
  }

  private ObjectValue update(
      ManifestObject object, GroupVersionResource resource, ProblemCollector doubts)
      throws ApiFailure {
    ObjectId id = Footprint.idOf(object);
    ObjectValue export = exported.get(id);
    return export == null
        ? client.apply(resource, object.value())
        : new ExportedUpgrade(client, resource, doubts)
            .apply(object, export, Optional.ofNullable(oldManifests.get(id)));
  }

  /// Returns nothing if the object is new, or if its update may fail.
  private Optional<ObjectValue> tryToUpdate(ManifestObject object, GroupVersionResource resource) {
    ProblemCollector doubts = new ProblemCollector();
    try {
      return object.name().isEmpty()
              || client
                  .requests()
                  .fetch(resource, Footprint.idOf(object).key(), "")
                  .filter(old -> !PlaceholderObjects.isPlaceholder(old))
                  .isEmpty()
          ? Optional.empty()
          : Optional.of(update(object, resource, doubts)).filter(_ -> doubts.problems().isEmpty());
    } catch (ApiFailure rejected) {
      return Optional.empty();
    }
  }

  private boolean isNeverStored(ManifestObject object) {
    return object.is("APIService.apiregistration.k8s.io") || needsConversion(object);
  }

  private ObjectValue withoutBackends(ManifestObject object, GroupVersionResource resource)
      throws ApiFailure {
    ObjectValue value = AdmissionPolicies.withoutMutationOfCrds(object);
    if (!object.hasConversionWebhook()) {
      return value;
    }
    client.dryRunCreate(resource, object.forApply());
    return value.withAt(ObjectValue.of("strategy", Value.of("None")), "spec", "conversion");
  }

  /// Deletes a placeholder of the object, or a predecessor that is not updated.
  ///
  /// @return whether the object still exists
  private boolean makeRoom(ManifestObject object, GroupVersionResource resource) throws ApiFailure {
    ControllerClient requests = client.requests();
    ObjectKey key = Footprint.idOf(object).key();
    Optional<ObjectValue> existing =
        key.name().isEmpty() ? Optional.empty() : requests.fetch(resource, key, "");
    boolean isPlaceholder = existing.filter(PlaceholderObjects::isPlaceholder).isPresent();
    // These would take other objects with them.
    if (existing.isEmpty() || object.is("Namespace") || object.isCrd()) {
      if (isPlaceholder) {
        requests.patch(
            resource, key, "", removalOf("metadata", "annotations", PlaceholderObjects.MARK));
      }
      return existing.isPresent();
    }
    if (!isPlaceholder && !DeployTools.isNeverUpdated(object)) {
      return true;
    }
    // No controller would remove them.
    if (!existing.get().items("metadata", "finalizers").isEmpty()) {
      requests.patch(resource, key, "", removalOf("metadata", "finalizers"));
    }
    requests.delete(resource, key, AT_ONCE);
    return false;
  }

  private static Patch removalOf(String... path) {
    return Patch.merge(ObjectValue.empty().withAt(NullValue.NULL, path));
  }

  /// Uses server-side apply, so that the upgrade removes the fields that it omits.
  private ObjectValue store(ManifestObject object, GroupVersionResource resource, boolean exists)
      throws ApiFailure {
    if (object.isExported() && !exists) {
      if (object.is("ResourceQuota")) {
        // Admission would enforce the status, in addition to QuotaCheck.
        return client.restore(resource, object.value().without("status"));
      }
      return object.is("Service")
          ? new ExportedServices(client, _ -> {}).restore(object.value())
          : client.restore(resource, object.value());
    }
    ObjectValue stored = client.apply(resource, object.forApply());
    // Only a bound claim can grow.
    return object.is("PersistentVolumeClaim")
        ? client
            .requests()
            .update(
                resource,
                "status",
                stored
                    .withAt(Value.of("Bound"), "status", "phase")
                    .withAt(
                        stored.at("spec", "resources", "requests").orElseThrow(),
                        "status",
                        "capacity"))
        : stored;
  }

  /// Without its webhook, such an object would lose fields in the store.
  private boolean needsConversion(ManifestObject object) {
    ManifestObject crd = crds.get(object.groupKind());
    return crd != null
        && crd.hasConversionWebhook()
        && crd.value().objects("spec", "versions").stream()
            .noneMatch(
                version ->
                    version.flag("storage") && version.hasTextAt(object.type().version(), "name"));
  }
}
