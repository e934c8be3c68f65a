package io.binnacle.rehearse;

import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.controller.Conditions;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Does what an absent operator most likely would, so that the rest of a change can be seen:
/// removes its finalizers, and opens its readiness gates. Thread-safe.
final class StandIns {
  private static final Pattern OF_KUBERNETES =
      Pattern.compile(
          "orphan|foregroundDeletion|kubernetes\\.io/.*|(batch|resource)\\.kubernetes\\.io/.*|networking\\.k8s\\.io/.*|customresourcecleanup\\.apiextensions\\.k8s\\.io");

  /// The cloud and the CSI drivers only release what belonged to the object.
  private static final Pattern OF_INFRASTRUCTURE =
      Pattern.compile(
          "service\\.kubernetes\\.io/load-balancer-cleanup|external-provisioner\\..*|external-attacher/.*");

  private final Supplier<ClusterCopy> copy;
  private final Unknowns unknowns;

  StandIns(Supplier<ClusterCopy> copy, Unknowns unknowns) {
    this.copy = copy;
    this.unknowns = unknowns;
  }

  /// Does not block.
  void noteWrite(Optional<ObjectValue> before, ObjectValue object) {
    if (Metadata.isBeingDeleted(object) && before.filter(Metadata::isBeingDeleted).isEmpty()) {
      removeFinalizers(object);
    } else if (before.isEmpty() && object.hasTextAt("Pod", "kind")) {
      openGates(object);
    }
  }

  private void removeFinalizers(ObjectValue object) {
    List<String> foreign =
        Metadata.finalizers(object).stream()
            .filter(OF_KUBERNETES.asMatchPredicate().negate())
            .toList();
    for (String finalizer : foreign) {
      if (!OF_INFRASTRUCTURE.matcher(finalizer).matches()) {
        unknowns.add(
            Unknown.Type.OPERATOR,
            finalizer,
            "must remove this finalizer from " + Names.of(object));
      }
    }
    if (!foreign.isEmpty()) {
      update(
          object,
          "",
          current ->
              Metadata.withFinalizers(
                  current,
                  Metadata.finalizers(current).stream()
                      .filter(each -> !foreign.contains(each))
                      .toList()));
    }
  }

  private void openGates(ObjectValue pod) {
    for (ObjectValue gate : pod.objects("spec", "readinessGates")) {
      String type = gate.text("conditionType").orElse("");
      unknowns.add(Unknown.Type.OPERATOR, type, "must open this readiness gate of new Pods");
      ObjectValue open = ObjectValue.builder().put("type", type).put("status", "True").build();
      update(pod, "status", current -> Conditions.with(current, open, copy.get().now()));
    }
  }

  private void update(ObjectValue object, String subresource, UnaryOperator<ObjectValue> change) {
    ClusterCopy cluster = copy.get();
    ObjectKey key = new ObjectKey(Metadata.text(object, "namespace"), Metadata.name(object));
    cluster
        .resourceOf(object)
        .ifPresent(resource -> cluster.startWork(() -> update(resource, key, subresource, change)));
  }

  private void update(
      GroupVersionResource resource,
      ObjectKey key,
      String subresource,
      UnaryOperator<ObjectValue> change) {
    LoopbackClient client = copy.get().client();
    while (true) {
      try {
        Optional<ObjectValue> current = client.fetch(resource, key, "");
        if (current.isPresent()) {
          client.update(resource, subresource, change.apply(current.get()));
        }
        return;
      } catch (ApiFailure e) {
        // After any other rejection the object stays as it is, and the report shows that.
        if (!e.status().reason().equals("Conflict")) {
          return;
        }
      }
    }
  }
}
