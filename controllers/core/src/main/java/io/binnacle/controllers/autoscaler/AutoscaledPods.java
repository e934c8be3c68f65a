package io.binnacle.controllers.autoscaler;

import static io.binnacle.kinds.meta.Conditions.FALSE;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.pod.PodsByLabel;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Finds the pods of each autoscaler, and makes sure that no other autoscaler scales them.
/// Thread-safe.
final class AutoscaledPods {
  private final PodsByLabel pods;
  private final KubernetesVersion version;
  private final Map<ObjectKey, LabelSelector> selectors = new ConcurrentHashMap<>();

  AutoscaledPods(TypedInformer<Pod> pods, KubernetesVersion version) {
    this.version = version;
    this.pods = new PodsByLabel(pods);
  }

  void forget(ObjectKey autoscaler) {
    selectors.remove(autoscaler);
  }

  /// Returns the pods that an autoscaler scales.
  ///
  /// @param selector the selector of its workload
  /// @param status receives the condition that explains what is wrong with the selector
  /// @throws SpiException when the selector cannot be used
  List<Pod> find(
      HorizontalPodAutoscaler autoscaler, String selector, StatusDraft status, TypedClient client)
      throws SpiException {
    if (selector.isEmpty()) {
      status.setCondition(
          "ScalingActive",
          FALSE,
          "InvalidSelector",
          "the HPA target's scale is missing a selector");
      throw recordFailure(autoscaler, "SelectorRequired", "selector is required", client);
    }
    LabelSelector podSelector;
    try {
      podSelector = LabelSelector.parse(selector);
    } catch (ApiException e) {
      String message =
          "couldn't convert selector into a corresponding internal selector object: "
              + e.status().message();
      status.setCondition("ScalingActive", FALSE, "InvalidSelector", message);
      throw recordFailure(autoscaler, "InvalidSelector", message, client);
    }
    ObjectKey key = autoscaler.key();
    selectors.put(key, podSelector);
    Map<String, String> labels =
        ObjectMeta.of(ObjectValue.of("labels", podSelector.requiredLabels())).labels();
    List<Pod> found = pods.select(key.namespace(), labels, podSelector);
    List<ObjectKey> autoscalers =
        selectors.entrySet().stream()
            .filter(other -> other.getKey().namespace().equals(key.namespace()))
            .filter(other -> found.stream().map(Pod::json).anyMatch(other.getValue()::selects))
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    if (autoscalers.size() > 1) {
      String message =
          VersionChange.HPA_AMBIGUITY_MESSAGE.isIn(version)
              ? "pods by selector %s are controlled by more than one HPA (e.g. %s)"
                  .formatted(selector, goList(autoscalers.subList(0, 2)))
              : "pods by selector %s are controlled by multiple HPAs: %s"
                  .formatted(selector, goList(autoscalers));
      status.setCondition("ScalingActive", FALSE, "AmbiguousSelector", message);
      throw recordFailure(autoscaler, "AmbiguousSelector", message, client);
    }
    return found;
  }

  private static String goList(List<ObjectKey> keys) {
    return keys.stream().map(ObjectKey::toString).collect(Collectors.joining(" ", "[", "]"));
  }

  private static SpiException recordFailure(
      HorizontalPodAutoscaler autoscaler, String reason, String message, TypedClient client) {
    client.recordEvent(autoscaler, EventType.WARNING, reason, message);
    return MetricFailure.of(message);
  }
}
