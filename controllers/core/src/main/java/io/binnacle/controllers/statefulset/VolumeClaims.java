package io.binnacle.controllers.statefulset;

import io.binnacle.apimachinery.error.AggregateError;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The PersistentVolumeClaims of a StatefulSet's pods, created from its `volumeClaimTemplates`.
///
/// @param informer the informer of claims
record VolumeClaims(ControllerClient client, StatefulSetSpec spec, Informer informer) {
  static final GroupVersionResource RESOURCE = GroupVersionResource.core("persistentvolumeclaims");

  private Optional<ObjectValue> find(ObjectValue template, int ordinal) {
    return informer.get(
        new ObjectKey(ObjectMeta.namespace(spec.set()), spec.claimName(template, ordinal)));
  }

  private Stream<ObjectValue> existing(int ordinal) {
    return spec.claimTemplates().stream().flatMap(template -> find(template, ordinal).stream());
  }

  /// Whether garbage collection has yet to delete a claim of an earlier pod with the same name.
  boolean belongToEarlierPod(int ordinal, String podName) {
    return spec.deletesClaimsOfSurplusPods()
        && existing(ordinal).anyMatch(claim -> PvcOwners.belongsToEarlierPod(claim, podName));
  }

  /// Returns a message about the claims of a pod that are being deleted; empty if there are none.
  Optional<String> describeDeletions(int ordinal) {
    return combine(
        existing(ordinal)
            .filter(ObjectMeta::isBeingDeleted)
            .map(claim -> "pvc " + ObjectMeta.name(claim) + " is being deleted")
            .toList());
  }

  /// Combines error messages as Kubernetes does.
  private static Optional<String> combine(List<String> messages) {
    return messages.isEmpty() ? Optional.empty() : Optional.of(AggregateError.message(messages));
  }

  /// Creates the missing claims of a pod, which may not exist yet itself. A claim that is rejected
  /// does not prevent the others.
  void create(ObjectValue pod, int ordinal) throws SpiException {
    PvcOwners owners = new PvcOwners(spec, pod, ordinal);
    List<String> rejections = new ArrayList<>();
    for (ObjectValue template : spec.claimTemplates()) {
      if (find(template, ordinal).isEmpty()) {
        tryCreate(owners.applyTo(claimOf(template, ordinal)), ObjectMeta.name(pod))
            .ifPresent(rejections::add);
      }
    }
    Optional<String> message = combine(rejections);
    if (message.isPresent()) {
      throw new SpiException(ErrorKind.CALLER, "CLAIM_NOT_CREATED", message.get());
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

  /// @return why the claim was rejected; empty if it was created
  private Optional<String> tryCreate(ObjectValue claim, String podName) throws ApiFailure {
    String name = ObjectMeta.name(claim);
    String set = ObjectMeta.name(spec.set());
    try {
      var _ = client.create(RESOURCE, ObjectMeta.namespace(spec.set()), claim);
      client.recordEvent(
          spec.set(),
          EventType.NORMAL,
          "SuccessfulCreate",
          "Create Claim %s Pod %s in StatefulSet %s success".formatted(name, podName, set));
      return Optional.empty();
    } catch (ApiFailure e) {
      if (e.kind() == ErrorKind.CONFLICT || ApiFailures.isNamespaceTerminating(e)) {
        throw e;
      }
      client.recordEvent(
          spec.set(),
          EventType.WARNING,
          "FailedCreate",
          "Create Claim %s for Pod %s in StatefulSet %s failed error: %s"
              .formatted(name, podName, set, e.getMessage()));
      return Optional.of("failed to create PVC " + name + ": " + e.getMessage());
    }
  }

  /// Sets the owners of the claims of a pod.
  ///
  /// @return whether any claim has changed
  boolean setOwners(ObjectValue pod, int ordinal) throws SpiException {
    boolean isAnyChanged = false;
    PvcOwners owners = new PvcOwners(spec, pod, ordinal);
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
        updateOwners(assigned);
        isAnyChanged = true;
      }
    }
    return isAnyChanged;
  }

  private void updateOwners(ObjectValue claim) throws SpiException {
    try {
      var _ = client.update(RESOURCE, "", claim);
    } catch (ApiFailure e) {
      String message =
          "could not update claim %s for delete policy ownerRefs: %s"
              .formatted(ObjectMeta.name(claim), e.getMessage());
      throw new SpiException(e.kind(), "CLAIM_NOT_UPDATED", message, e);
    }
  }
}
