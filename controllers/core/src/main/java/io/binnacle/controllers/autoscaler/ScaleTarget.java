package io.binnacle.controllers.autoscaler;

import io.binnacle.controllers.discovery.Discovery;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The workload that an autoscaler scales.
///
/// @param scale its subresource `scale`
record ScaleTarget(GroupVersionResource resource, ObjectValue scale) {
  private static final int MAX_ATTEMPTS = 5;

  /// Reads the scale of the workload.
  ///
  /// @param served the resources that the server serves
  static ScaleTarget fetch(
      ObjectValue autoscaler, List<ApiResource> served, ControllerClient client)
      throws SpiException {
    ObjectValue reference = autoscaler.object("spec", "scaleTargetRef").orElse(ObjectValue.empty());
    GroupVersionResource resource = resourceOf(reference, served, client);
    String name = reference.text("name").orElse("");
    return new ScaleTarget(
        resource, fetch(resource, new ObjectKey(ObjectMeta.namespace(autoscaler), name), client));
  }

  /// Returns the resource of an object that a reference with `apiVersion` and `kind` names.
  static GroupVersionResource resourceOf(
      ObjectValue reference, List<ApiResource> served, ControllerClient client)
      throws SpiException {
    GroupVersionKind kind =
        GroupVersionKind.of(
            reference.text("apiVersion").orElse(""), reference.text("kind").orElse(""));
    return new Discovery(client)
        .resourceOf(kind, served)
        .orElseThrow(
            () ->
                MetricFailure.of(
                    "no matches for kind \"%s\" in group \"%s\""
                        .formatted(kind.kind(), kind.group())));
  }

  /// The server's message distinguishes a missing object from a kind that has no scale.
  private static ObjectValue fetch(
      GroupVersionResource resource, ObjectKey key, ControllerClient client) throws SpiException {
    List<String> path =
        new ArrayList<>(
            resource.group().isEmpty() ? List.of("api") : List.of("apis", resource.group()));
    path.addAll(List.of(resource.version(), "namespaces", key.namespace()));
    path.addAll(List.of(resource.resource(), key.name(), "scale"));
    return client.fetchPath(path, Map.of());
  }

  /// Returns how many replicas the workload should have.
  int desiredReplicas() {
    return FieldValues.number(scale, "spec", "replicas");
  }

  /// Returns how many replicas the workload has.
  int existingReplicas() {
    return FieldValues.number(scale, "status", "replicas");
  }

  /// Returns the text of the selector of its pods; empty if there is none.
  String selector() {
    return scale.text("status", "selector").orElse("");
  }

  /// Sets the number of replicas. Tries again after a conflict with another change of the workload.
  void resize(int replicas, ControllerClient client) throws SpiException {
    ObjectValue current = scale;
    for (int attempt = 1; ; attempt++) {
      try {
        var _ =
            client.update(
                resource, "scale", current.withAt(Value.of(replicas), "spec", "replicas"));
        return;
      } catch (ApiFailure e) {
        if (e.kind() != ErrorKind.CONFLICT || attempt == MAX_ATTEMPTS) {
          throw e;
        }
        current = fetch(resource, ObjectMeta.key(scale), client);
      }
    }
  }
}
