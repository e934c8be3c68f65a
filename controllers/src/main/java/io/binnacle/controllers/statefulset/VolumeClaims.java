package io.binnacle.controllers.statefulset;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// The PersistentVolumeClaims of a StatefulSet's pods, created from its `volumeClaimTemplates`.
///
/// @param informer the informer of claims
record VolumeClaims(ControllerClient client, StatefulSetSpec spec, Informer informer) {
  static final GroupVersionResource RESOURCE = GroupVersionResource.core("persistentvolumeclaims");

  private Optional<ObjectValue> find(ObjectValue template, int ordinal) {
    return informer.get(
        new ObjectKey(ObjectMeta.namespace(spec.set()), spec.claimName(template, ordinal)));
  }

  /// Whether a new pod must wait until an earlier claim with the same name is deleted.
  boolean waitForDeletion(int ordinal, String podName) {
    for (ObjectValue template : spec.claimTemplates()) {
      Optional<ObjectValue> claim = find(template, ordinal);
      if (claim.filter(ObjectMeta::isBeingDeleted).isPresent()) {
        client.recordEvent(
            spec.set(),
            EventType.WARNING,
            "FailedCreate",
            "Create Pod %s in StatefulSet %s failed error: pvc %s is being deleted"
                .formatted(
                    podName, ObjectMeta.name(spec.set()), spec.claimName(template, ordinal)));
        return true;
      }
      if (spec.deletesClaimsOfSurplusPods()
          && claim.filter(old -> ClaimOwners.belongsToEarlierPod(old, podName)).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /// Creates the missing claims of a pod, which may not exist yet itself.
  void create(ObjectValue pod, int ordinal) throws SpiException {
    ClaimOwners owners = new ClaimOwners(spec, pod, ordinal);
    for (ObjectValue template : spec.claimTemplates()) {
      if (find(template, ordinal).isEmpty()) {
        create(owners.applyTo(claimOf(template, ordinal)), ObjectMeta.name(pod));
      }
    }
  }

  private ObjectValue claimOf(ObjectValue template, int ordinal) {
    ObjectValue.Builder labels =
        ObjectValue.builder()
            .putAll(ObjectMeta.labels(template))
            .putAll(
                spec.set().object("spec", "selector", "matchLabels").orElse(ObjectValue.empty()));
    return template
        .with("apiVersion", Value.of("v1"))
        .with("kind", Value.of("PersistentVolumeClaim"))
        .withAt(Value.of(spec.claimName(template, ordinal)), "metadata", "name")
        .withAt(Value.of(ObjectMeta.namespace(spec.set())), "metadata", "namespace")
        .withAt(labels.build(), "metadata", "labels")
        .without("status");
  }

  private void create(ObjectValue claim, String podName) throws SpiException {
    String name = ObjectMeta.name(claim);
    String set = ObjectMeta.name(spec.set());
    try {
      var _ = client.create(RESOURCE, ObjectMeta.namespace(spec.set()), claim);
      client.recordEvent(
          spec.set(),
          EventType.NORMAL,
          "SuccessfulCreate",
          "Create Claim %s Pod %s in StatefulSet %s success".formatted(name, podName, set));
    } catch (ApiFailure e) {
      if (e.kind() != ErrorKind.CONFLICT && !ApiFailures.isNamespaceTerminating(e)) {
        client.recordEvent(
            spec.set(),
            EventType.WARNING,
            "FailedCreate",
            "Create Claim %s for Pod %s in StatefulSet %s failed error: %s"
                .formatted(name, podName, set, e.getMessage()));
      }
      throw e;
    }
  }

  /// Sets the owners of the claims of a pod.
  void setOwners(ObjectValue pod, int ordinal) throws SpiException {
    ClaimOwners owners = new ClaimOwners(spec, pod, ordinal);
    for (ObjectValue template : spec.claimTemplates()) {
      Optional<ObjectValue> claim = find(template, ordinal);
      if (claim.isEmpty()) {
        continue; // It was created just now, with its owners.
      }
      ObjectValue assigned = owners.applyTo(claim.get());
      boolean isChanged = !assigned.equals(claim.get());
      // As in Kubernetes, a conflict is not reported again for a running pod.
      if (owners.hasOtherController(claim.get())
          && (isChanged || Pods.phase(pod).equals("Pending"))) {
        client.recordEvent(
            spec.set(),
            EventType.WARNING,
            "ConflictingController",
            // The misspelling is in the message of Kubernetes.
            "PersistentVolumeClaim %s has a conflicting OwnerReference that acts as a manging"
                    .formatted(ObjectMeta.name(claim.get()))
                + " controller, the retention policy is ignored for this claim");
      }
      if (isChanged) {
        var _ = client.update(RESOURCE, "", assigned);
      }
    }
  }
}
