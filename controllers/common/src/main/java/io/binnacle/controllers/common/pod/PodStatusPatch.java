package io.binnacle.controllers.common.pod;

import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodStatus;
import io.binnacle.views.meta.v1.ObjectMeta;

/// Patches the status of a pod.
public final class PodStatusPatch {
  private PodStatusPatch() {}

  /// Changes the status of a pod; fails if another pod has its name now.
  ///
  /// @param status the fields to change; conditions are merged by their types
  public static void send(Pod pod, PodStatus status, TypedClient client) throws ApiFailure {
    Pod change =
        Pod.of(ObjectValue.empty())
            .withMetadata(new ObjectMeta().withUid(pod.uid()))
            .withStatus(status);
    client.patch(pod, "status", Patch.strategicMerge(change.json()));
  }
}
