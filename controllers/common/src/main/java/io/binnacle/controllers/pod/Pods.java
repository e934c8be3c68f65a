package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the state of pods, with upstream's definitions.
public final class Pods {
  public static final GroupVersionResource RESOURCE = GroupVersionResource.core("pods");
  public static final GroupVersionKind KIND = new GroupVersionKind("", "v1", "Pod");

  private Pods() {}

  public static String phase(ObjectValue pod) {
    return pod.text("status", "phase").orElse("");
  }

  /// Returns the node that the pod is assigned to; empty if it is not scheduled.
  public static String node(ObjectValue pod) {
    return pod.text("spec", "nodeName").orElse("");
  }

  /// Whether all containers have ended for good.
  public static boolean hasEnded(ObjectValue pod) {
    return phase(pod).equals("Succeeded") || phase(pod).equals("Failed");
  }

  /// Whether the pod runs or will run: it has not ended and is not being deleted.
  public static boolean isActive(ObjectValue pod) {
    return !hasEnded(pod) && !ObjectMeta.isBeingDeleted(pod);
  }

  /// Returns the containers that run as long as the pod: also the sidecars among its init
  /// containers.
  public static List<ObjectValue> containersAndSidecars(ObjectValue pod) {
    List<ObjectValue> containers = new ArrayList<>(pod.objects("spec", "containers"));
    pod.objects("spec", "initContainers").stream()
        .filter(init -> init.hasTextAt("Always", "restartPolicy"))
        .forEach(containers::add);
    return containers;
  }

  public static boolean isReady(ObjectValue pod) {
    return Conditions.isTrue(pod, "Ready");
  }

  /// Returns when the pod became ready; empty if it is not.
  public static Optional<Instant> readySince(ObjectValue pod) {
    return isReady(pod)
        ? Timestamps.parse(
            Conditions.find(pod, "Ready").flatMap(ready -> ready.text("lastTransitionTime")))
        : Optional.empty();
  }

  /// Whether the pod has been ready for `minReadySeconds`.
  public static boolean isAvailable(ObjectValue pod, long minReadySeconds, Instant now) {
    return isReady(pod)
        && (minReadySeconds == 0
            || readySince(pod)
                .filter(since -> !since.plusSeconds(minReadySeconds).isAfter(now))
                .isPresent());
  }

  /// Changes the status of a pod; fails if another pod has its name now.
  ///
  /// @param status the fields to change; conditions are merged by their types
  public static void patchStatus(ObjectValue pod, ObjectValue status, ControllerClient client)
      throws SpiException {
    ObjectValue change =
        ObjectValue.builder()
            .put("metadata", ObjectValue.of("uid", Value.of(ObjectMeta.uid(pod))))
            .put("status", status)
            .build();
    var _ = client.patch(RESOURCE, ObjectMeta.key(pod), "status", Patch.strategicMerge(change));
  }
}
