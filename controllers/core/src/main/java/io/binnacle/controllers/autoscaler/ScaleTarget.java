package io.binnacle.controllers.autoscaler;

import io.binnacle.controllers.discovery.Discovery;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.autoscaling.v1.Scale;
import io.binnacle.views.autoscaling.v2.CrossVersionObjectReference;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import java.util.List;
import java.util.Map;

/// The workload that an autoscaler scales.
///
/// @param scale its subresource `scale`
record ScaleTarget(GroupVersionResource resource, Scale scale) {
  private static final int MAX_ATTEMPTS = 5;

  /// Reads the scale of the workload.
  ///
  /// @param served the resources that the server serves
  static ScaleTarget fetch(
      HorizontalPodAutoscaler autoscaler, List<ApiResource> served, ControllerClient client)
      throws SpiException {
    CrossVersionObjectReference reference = autoscaler.spec().scaleTargetRef();
    GroupVersionResource resource = resourceOf(reference, served, client);
    ObjectKey key = new ObjectKey(autoscaler.namespace(), reference.name());
    return new ScaleTarget(resource, fetch(resource, key, client));
  }

  /// Returns the resource of an object that a reference with `apiVersion` and `kind` names.
  static GroupVersionResource resourceOf(
      CrossVersionObjectReference reference, List<ApiResource> served, ControllerClient client)
      throws SpiException {
    GroupVersionKind kind = GroupVersionKind.of(reference.apiVersion(), reference.kind());
    return new Discovery(client)
        .resourceOf(kind, served)
        .orElseThrow(
            () ->
                MetricFailure.of(
                    "no matches for kind \"%s\" in group \"%s\""
                        .formatted(kind.kind(), kind.group())));
  }

  /// The server's message distinguishes a missing object from a kind that has no scale.
  private static Scale fetch(GroupVersionResource resource, ObjectKey key, ControllerClient client)
      throws SpiException {
    List<String> path = Discovery.pathOf(resource, key.namespace(), key.name(), "scale");
    return Scale.of(client.fetchPath(path, Map.of()));
  }

  /// Returns how many replicas the workload should have.
  int desiredReplicas() {
    return scale.spec().replicas();
  }

  /// Sets the number of replicas. Tries again after a conflict with another change of the workload.
  void resize(int replicas, ControllerClient client) throws SpiException {
    Scale current = scale;
    for (int attempt = 1; ; attempt++) {
      try {
        Scale resized = current.withSpec(spec -> spec.withReplicas(replicas));
        client.update(resource, "scale", resized.json());
        return;
      } catch (ApiFailure e) {
        if (e.kind() != ErrorKind.CONFLICT || attempt == MAX_ATTEMPTS) {
          throw e;
        }
        current = fetch(resource, scale.key(), client);
      }
    }
  }
}
