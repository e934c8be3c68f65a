package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Makes volumes with the reclaim policy `Recycle` available again, after a pod has deleted all
/// files on them.
final class VolumeRecycler {
  private static final String FAILED = "VolumeFailedRecycle";

  /// The minimum time between two recycler pods for the same volume.
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

  private final StorageObjects objects;
  private final Clock clock;

  VolumeRecycler(StorageObjects objects, Clock clock) {
    this.objects = objects;
    this.clock = clock;
  }

  Result recycle(ObjectValue volume, StorageWrites writes) throws SpiException {
    ObjectKey claim = StorageFields.claimOf(volume).orElseThrow();
    List<ObjectValue> users = objects.podsOnClaim(claim);
    // Pods of a new claim with the same name use another volume.
    if (!users.isEmpty() && objects.claim(claim).isEmpty()) {
      String names =
          users.stream()
              .map(pod -> ObjectMeta.key(pod).toString())
              .collect(Collectors.joining(","));
      writes.report(volume, EventType.NORMAL, FAILED, "Volume is used by pods: " + names);
      return new Result.Done();
    }
    if (!RecyclerPod.canRecycle(volume)) {
      writes.fail(volume, FAILED, "No recycler plugin found for the volume!");
      return new Result.Done();
    }
    Optional<ObjectValue> pod = objects.pod(RecyclerPod.keyFor(volume));
    if (pod.isEmpty()) {
      var _ = writes.client().create(Pods.RESOURCE, RecyclerPod.NAMESPACE, RecyclerPod.of(volume));
      return new Result.Done();
    }
    return ObjectMeta.isBeingDeleted(pod.get())
        ? new Result.Done()
        : finish(volume, pod.get(), writes);
  }

  /// Continues when the pod has ended.
  private Result finish(ObjectValue volume, ObjectValue pod, StorageWrites writes)
      throws SpiException {
    if (Pods.phase(pod).equals("Succeeded")) {
      delete(pod, writes);
      writes.event(volume, EventType.NORMAL, "VolumeRecycled", "Volume recycled");
      writes.unbind(volume);
    } else if (Pods.phase(pod).equals("Failed")) {
      String why = pod.text("status", "message").orElse("pod failed, pod.Status.Message unknown");
      writes.fail(volume, FAILED, "Recycle failed: failed to recycle volume: " + why);
      Instant now = clock.instant();
      Instant retry = ObjectMeta.created(pod).orElse(now).plus(RETRY_INTERVAL);
      if (retry.isAfter(now)) {
        return new Result.Again(Duration.between(now, retry));
      }
      delete(pod, writes);
    }
    return new Result.Done();
  }

  private static void delete(ObjectValue pod, StorageWrites writes) throws SpiException {
    writes.client().delete(Pods.RESOURCE, ObjectMeta.key(pod), ObjectValue.empty());
  }
}
