package io.binnacle.controllers.statefulset;

import static io.binnacle.controllers.common.ExpectedFailure.NAMESPACE_TERMINATING;

import io.binnacle.controllers.history.Revision;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import java.util.Optional;

/// Creates, updates and deletes single pods of a StatefulSet with their claims, and records Events
/// about this.
final class StatefulPods {
  private final TypedClient client;
  private final StatefulSetRules rules;
  private final VolumeClaims claims;

  StatefulPods(TypedClient client, StatefulSetRules rules, VolumeClaims claims) {
    this.client = client;
    this.rules = rules;
    this.claims = claims;
  }

  VolumeClaims claims() {
    return claims;
  }

  /// Creates a pod after its claims. Does nothing while an earlier claim of the same name still has
  /// to be deleted.
  void create(int ordinal, Revision revision) throws SpiException {
    Pod pod = new PodIdentity(rules, ordinal).podOf(revision.template(), revision.name());
    if (claims.belongToEarlierPod(ordinal, pod)) {
      return;
    }
    try {
      claims.create(pod, ordinal);
      Optional<String> deletions = claims.describeDeletions(ordinal);
      if (deletions.isPresent()) {
        recordFailure("Create", pod, deletions.get());
        return;
      }
      client.create(rules.set().namespace(), pod);
    } catch (SpiException e) {
      recordFailure("Create", pod, e);
      throw e;
    }
    recordSuccess("Create", pod);
  }

  /// Restores the labels, volumes and claims of a pod if they are not as they must be.
  void restore(Pod pod, int ordinal) throws SpiException {
    Pod updated = new PodIdentity(rules, ordinal).applyTo(pod);
    boolean isChanged = !updated.equals(pod);
    boolean isPending = pod.status().phase().equals("Pending");
    if (isPending || isChanged) {
      claims.create(pod, ordinal);
    }
    try {
      boolean hasNewOwners = claims.setOwners(pod, ordinal);
      if (isChanged) {
        client.update(updated);
      }
      // Kubernetes reports new owners of claims as an update of their pod, unless it is pending.
      if (isChanged || (hasNewOwners && !isPending)) {
        recordSuccess("Update", pod);
      }
    } catch (SpiException e) {
      recordFailure("Update", updated, e);
      throw e;
    }
  }

  /// Creates the missing claims of a pending pod and sets their owners, but leaves the pod alone.
  void restoreClaims(Pod pod, int ordinal) throws SpiException {
    claims.create(pod, ordinal);
    try {
      claims.setOwners(pod, ordinal);
    } catch (SpiException e) {
      recordFailure("Update", pod, e);
      throw e;
    }
  }

  /// Deletes a pod, unless it is being deleted already.
  void delete(Pod pod) throws SpiException {
    if (pod.isBeingDeleted()) {
      return;
    }
    try {
      client.delete(pod);
    } catch (ApiFailure e) {
      recordFailure("Delete", pod, e);
      throw e;
    }
    recordSuccess("Delete", pod);
  }

  private void recordSuccess(String action, Pod pod) {
    client.recordEvent(
        rules.set(),
        EventType.NORMAL,
        "Successful" + action,
        "%s Pod %s in StatefulSet %s successful".formatted(action, pod.name(), rules.set().name()));
  }

  private void recordFailure(String action, Pod pod, SpiException failure) {
    // A conflict is not worth an Event: the next attempt sees the other change.
    if (failure.kind() == ErrorKind.CONFLICT
        || (failure instanceof ApiFailure e && NAMESPACE_TERMINATING.matches(e))) {
      return;
    }
    recordFailure(action, pod, String.valueOf(failure.getMessage()));
  }

  private void recordFailure(String action, Pod pod, String error) {
    client.recordEvent(
        rules.set(),
        EventType.WARNING,
        "Failed" + action,
        "%s Pod %s in StatefulSet %s failed error: %s"
            .formatted(action, pod.name(), rules.set().name(), error));
  }
}
