package io.binnacle.validate;

import io.binnacle.kernel.operation.Metadata;
import io.binnacle.manifests.ExportedServices;
import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Map;
import java.util.Optional;

/// Writes objects as an installation or an upgrade would, but stores nothing that makes the server
/// connect to another one.
final class ValidationWriter {
  private final ManifestClient client;
  private final Map<String, ManifestObject> crds;
  private final boolean isInstalled;

  /// @param crds by the kind that they define
  /// @param isInstalled whether the objects only set up the cluster for an upgrade
  ValidationWriter(ManifestClient client, Map<String, ManifestObject> crds, boolean isInstalled) {
    this.client = client;
    this.crds = crds;
    this.isInstalled = isInstalled;
  }

  ObjectValue write(ManifestObject object, GroupVersionResource resource) throws ApiFailure {
    ObjectValue value = AdmissionPolicies.withoutMutationOfCrds(object);
    if (object.is("APIService.apiregistration.k8s.io") || needsConversion(object)) {
      return client.dryRunCreate(resource, object.forApply());
    }
    if (object.hasConversionWebhook()) {
      client.dryRunCreate(resource, object.forApply());
      value = value.withAt(ObjectValue.of("strategy", Value.of("None")), "spec", "conversion");
    }
    ObjectKey key = new ObjectKey(Metadata.text(value, "namespace"), object.name());
    boolean exists =
        !key.name().isEmpty() && client.requests().fetch(resource, key, "").isPresent();
    if (exists && object.isHelmHook()) {
      return client.dryRunCreate(resource, object.forApply());
    }
    if (isInstalled) {
      return install(object.with(value), resource, exists);
    }
    ObjectValue stored = exists ? client.apply(resource, value) : client.create(resource, value);
    Optional<ObjectValue> copy = AdmissionPolicies.warningCopy(object);
    if (copy.isPresent() && !key.name().isEmpty()) {
      client.apply(resource, copy.get());
    }
    return stored;
  }

  /// Uses server-side apply, so that the upgrade removes the fields that it omits.
  private ObjectValue install(ManifestObject object, GroupVersionResource resource, boolean exists)
      throws ApiFailure {
    if (object.isExported() && !exists) {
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
