package io.binnacle.controllers.job;

import static io.binnacle.controllers.common.ExpectedFailure.NOT_FOUND;
import static io.binnacle.controllers.common.ExpectedFailure.attempt;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.ObjectMeta;
import io.binnacle.views.meta.v1.OwnerReference;
import java.util.List;
import java.util.Optional;

/// The finalizer that prevents the removal of a pod until its Job has counted it as succeeded or
/// failed.
final class TrackingFinalizer {
  static final String NAME = "batch.kubernetes.io/job-tracking";

  private TrackingFinalizer() {}

  static boolean isOn(Pod pod) {
    return pod.hasFinalizer(NAME);
  }

  /// Returns the Job that must remove the finalizer from a pod; none if the pod lacks it. The name
  /// is empty if the pod has no controller any more.
  static List<ObjectKey> jobOf(Pod pod) {
    if (!isOn(pod)) {
      return List.of();
    }
    OwnerReference owner = pod.controllerRef().orElse(OwnerReference.TYPE.zero());
    boolean isJob = owner.apiVersion().equals("batch/v1") && owner.kind().equals("Job");
    return isJob || !owner.isPresent()
        ? List.of(new ObjectKey(pod.namespace(), owner.name()))
        : List.of();
  }

  /// Returns the results of [#jobOf] for a change, except for a Job that already tracked the pod.
  /// The trigger for owned pods returns that Job, and its change must count only once as load.
  static List<ObjectKey> jobsAffectedBy(Optional<Pod> before, Optional<Pod> after) {
    List<ObjectKey> former = before.map(TrackingFinalizer::jobOf).orElse(List.of());
    return after.map(TrackingFinalizer::jobOf).orElse(former).stream()
        .filter(job -> job.name().isEmpty() || !former.contains(job))
        .toList();
  }

  /// Removes the finalizer, unless the pod is gone.
  static void remove(Pod pod, TypedClient client) throws SpiException {
    remove(pod, new ObjectMeta(), client);
  }

  /// Removes the finalizer if the pod has not changed: a Job may adopt it at the same time.
  static void removeFromOrphan(Pod pod, TypedClient client) throws SpiException {
    remove(pod, new ObjectMeta().withResourceVersion(pod.metadata().resourceVersion()), client);
  }

  private static void remove(Pod pod, ObjectMeta preconditions, TypedClient client)
      throws SpiException {
    ObjectValue metadata =
        preconditions
            .json()
            .with("$deleteFromPrimitiveList/finalizers", ListValue.of(Value.of(NAME)));
    attempt(
        () -> client.patch(pod, "", Patch.strategicMerge(ObjectValue.of("metadata", metadata))),
        NOT_FOUND);
  }
}
