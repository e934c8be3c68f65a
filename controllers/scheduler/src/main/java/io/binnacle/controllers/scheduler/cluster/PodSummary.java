package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.PodStatus;
import io.binnacle.views.core.v1.Volume;
import java.util.List;

/// Reduces an assigned pod to the fields that the built-in plugins read of other pods, apart from
/// those that [PodInfo] has parsed. A whole pod takes ten times as much memory.
final class PodSummary {
  private static final List<String> METADATA =
      List.of("name", "namespace", "uid", "resourceVersion", "generation", "deletionTimestamp");

  /// Volumes of these types neither conflict with others nor count toward the limits of a node.
  private static final List<String> LOCAL_VOLUMES =
      List.of("projected", "configMap", "secret", "downwardAPI", "emptyDir");

  private PodSummary() {}

  static Pod of(Pod pod) {
    ObjectValue.Builder metadata = ObjectValue.builder();
    for (String name : METADATA) {
      pod.metadata().json().get(name).ifPresent(value -> metadata.put(name, value));
    }
    Pod summary = Pod.of(ObjectValue.of("metadata", metadata.build()));
    List<Volume> volumes =
        pod.spec().volumes().filter(volume -> LOCAL_VOLUMES.stream().noneMatch(volume.json()::has));
    if (!volumes.isEmpty()) {
      summary = summary.withSpec(new PodSpec().withVolumes(volumes));
    }
    ObjectValue.Builder status = ObjectValue.builder();
    // Copied as text, since parsing and formatting it would cost time for each change of each pod.
    pod.status().json().get("startTime").ifPresent(time -> status.put("startTime", time));
    Conditions.find(pod, "DisruptionTarget")
        .ifPresent(condition -> status.put("conditions", ListValue.of(condition.json())));
    return summary.withStatus(PodStatus.of(status.build()));
  }
}
