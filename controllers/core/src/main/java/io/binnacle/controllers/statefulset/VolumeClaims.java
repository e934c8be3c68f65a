package io.binnacle.controllers.statefulset;

import static io.binnacle.controllers.common.ExpectedFailure.CONFLICT;
import static io.binnacle.controllers.common.ExpectedFailure.NAMESPACE_TERMINATING;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The PersistentVolumeClaims of a StatefulSet's pods, created from its `volumeClaimTemplates`.
final class VolumeClaims {
  private final TypedClient client;
  private final StatefulSetRules rules;
  private final TypedInformer<PersistentVolumeClaim> informer;

  VolumeClaims(
      TypedClient client, StatefulSetRules rules, TypedInformer<PersistentVolumeClaim> informer) {
    this.client = client;
    this.rules = rules;
    this.informer = informer;
  }

  private Optional<PersistentVolumeClaim> find(PersistentVolumeClaim template, int ordinal) {
    return informer.get(rules.set().namespace(), rules.claimName(template, ordinal));
  }

  private Stream<PersistentVolumeClaim> existing(int ordinal) {
    return rules.claimTemplates().stream().flatMap(template -> find(template, ordinal).stream());
  }

  /// Whether garbage collection has yet to delete a claim of an earlier pod with the same name.
  boolean belongToEarlierPod(int ordinal, Pod pod) {
    return rules.deletesClaimsOfSurplusPods()
        && existing(ordinal).anyMatch(claim -> PvcOwners.belongsToEarlierPod(claim, pod));
  }

  /// Returns a message about the claims of a pod that are being deleted; empty if there are none.
  Optional<String> describeDeletions(int ordinal) {
    return combine(
        existing(ordinal)
            .filter(PersistentVolumeClaim::isBeingDeleted)
            .map(claim -> "pvc " + claim.name() + " is being deleted")
            .toList());
  }

  /// Combines error messages as Kubernetes does.
  private static Optional<String> combine(List<String> messages) {
    return messages.isEmpty() ? Optional.empty() : Optional.of(AggregateError.message(messages));
  }

  /// Creates the missing claims of a pod, which may not exist yet itself. A claim that is rejected
  /// does not prevent the others.
  void create(Pod pod, int ordinal) throws SpiException {
    List<String> rejections = new ArrayList<>();
    for (PersistentVolumeClaim template : rules.claimTemplates()) {
      if (find(template, ordinal).isEmpty()) {
        tryCreate(claimOf(rules, template, pod, ordinal), pod.name()).ifPresent(rejections::add);
      }
    }
    Optional<String> message = combine(rejections);
    if (message.isPresent()) {
      throw new SpiException(ErrorKind.CALLER, "CLAIM_NOT_CREATED", message.get());
    }
  }

  static PersistentVolumeClaim claimOf(
      StatefulSetRules rules, PersistentVolumeClaim template, Pod pod, int ordinal) {
    Map<String, String> labels = new LinkedHashMap<>(template.labels());
    labels.putAll(rules.set().spec().selector().matchLabels());
    PersistentVolumeClaim claim =
        template
            .withTypeMeta()
            .withName(rules.claimName(template, ordinal))
            .withNamespace(rules.set().namespace())
            .withMetadata(metadata -> metadata.withLabels(labels))
            .withJson(json -> json.without("status"));
    return new PvcOwners(rules, pod, ordinal).applyTo(claim);
  }

  /// @return why the claim was rejected; empty if it was created
  private Optional<String> tryCreate(PersistentVolumeClaim claim, String podName)
      throws ApiFailure {
    String name = claim.name();
    String set = rules.set().name();
    try {
      client.create(claim);
      client.recordEvent(
          rules.set(),
          EventType.NORMAL,
          "SuccessfulCreate",
          "Create Claim %s Pod %s in StatefulSet %s success".formatted(name, podName, set));
      return Optional.empty();
    } catch (ApiFailure e) {
      if (CONFLICT.matches(e) || NAMESPACE_TERMINATING.matches(e)) {
        throw e;
      }
      client.recordEvent(
          rules.set(),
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
  boolean setOwners(Pod pod, int ordinal) throws SpiException {
    boolean isAnyChanged = false;
    PvcOwners owners = new PvcOwners(rules, pod, ordinal);
    for (PersistentVolumeClaim template : rules.claimTemplates()) {
      Optional<PersistentVolumeClaim> claim = find(template, ordinal);
      if (claim.isEmpty()) {
        continue; // It was created just now, with its owners.
      }
      PersistentVolumeClaim assigned = owners.applyTo(claim.get());
      boolean isChanged = !assigned.equals(claim.get());
      // As in Kubernetes, a conflict is not reported again for a running pod.
      if (owners.hasOtherController(claim.get())
          && (isChanged || pod.status().phase().equals("Pending"))) {
        client.recordEvent(
            rules.set(),
            EventType.WARNING,
            "ConflictingController",
            // The misspelling is in the message of Kubernetes.
            "PersistentVolumeClaim %s has a conflicting OwnerReference that acts as a manging"
                    .formatted(claim.get().name())
                + " controller, the retention policy is ignored for this claim");
      }
      if (isChanged) {
        updateOwners(assigned);
        isAnyChanged = true;
      }
    }
    return isAnyChanged;
  }

  private void updateOwners(PersistentVolumeClaim claim) throws SpiException {
    try {
      client.update(claim);
    } catch (ApiFailure e) {
      String message =
          "could not update claim %s for delete policy ownerRefs: %s"
              .formatted(claim.name(), e.getMessage());
      throw new SpiException(e.kind(), "CLAIM_NOT_UPDATED", message, e);
    }
  }
}
