package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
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

  static ObjectValue of(ObjectValue pod) {
    ObjectValue.Builder metadata = ObjectValue.builder();
    for (String name : METADATA) {
      pod.at("metadata", name).ifPresent(value -> metadata.put(name, value));
    }
    ObjectValue summary = ObjectValue.of("metadata", metadata.build());
    List<Value> volumes = new ArrayList<>();
    for (ObjectValue volume : pod.objects("spec", "volumes")) {
      if (LOCAL_VOLUMES.stream().noneMatch(volume::has)) {
        volumes.add(volume);
      }
    }
    if (!volumes.isEmpty()) {
      summary = summary.withAt(new ListValue(volumes), "spec", "volumes");
    }
    ObjectValue.Builder status = ObjectValue.builder();
    pod.at("status", "startTime").ifPresent(time -> status.put("startTime", time));
    Conditions.find(pod, "DisruptionTarget")
        .ifPresent(condition -> status.put("conditions", ListValue.of(condition)));
    return summary.with("status", status.build());
  }
}
