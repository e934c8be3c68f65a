package io.binnacle.admission.topology;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// The admission plugin PodTopologyLabels: a pod gets the zone and the region of its node as
/// labels, so that its containers can learn them by the downward API. They are put on the Binding,
/// whose labels the pod gets, or on a pod that is created with a node. Thread-safe.
///
/// @param objects reads nodes
public record PodTopologyLabels(ObjectReader objects) implements MutatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");
  private static final List<String> LABELS =
      List.of("topology.kubernetes.io/region", "topology.kubernetes.io/zone");
  private static final String BINDING = "binding";

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.CREATE
        && resource.equals(PODS)
        && (subresource.isEmpty() || subresource.equals(BINDING));
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    ObjectValue object = request.object().orElse(ObjectValue.empty());
    Optional<String> nodeName =
        request.subresource().equals(BINDING)
            ? object.text("target", "name").filter(_ -> object.hasTextAt("Node", "target", "kind"))
            : object.text("spec", "nodeName");
    if (nodeName.isEmpty() || nodeName.get().isEmpty()) {
      return new Mutation.Unchanged();
    }
    ObjectValue node =
        objects.get(NODES, new ObjectKey("", nodeName.get())).orElse(ObjectValue.empty());
    ObjectValue labelled = object;
    for (String label : LABELS) {
      Optional<Value> value = node.at("metadata", "labels", label);
      if (value.isPresent()) {
        labelled = labelled.withAt(value.get(), "metadata", "labels", label);
      }
    }
    return labelled.equals(object)
        ? new Mutation.Unchanged()
        : new Mutation.Changed(labelled, List.of());
  }
}
