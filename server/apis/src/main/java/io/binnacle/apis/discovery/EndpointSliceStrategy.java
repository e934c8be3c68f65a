package io.binnacle.apis.discovery;

import io.binnacle.apimachinery.value.DeepEquality;
import io.binnacle.apis.defaults.ListItems;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The strategy for EndpointSlices: `deprecatedTopology`, which is read-only in
/// `discovery.k8s.io/v1`, is dropped when the endpoints are created or changed. A node name that
/// the stored object already had there is moved to `nodeName`.
record EndpointSliceStrategy(KindTraits traits) implements Strategy {
  private static final String TOPOLOGY = "deprecatedTopology";
  private static final String NODE = "nodeName";

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    return withoutTopology(traits.beginGeneration(traits.dropStatus(object)), Set.of());
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    ObjectValue slice = traits.raiseGeneration(traits.keepStatus(object, old), old);
    if (DeepEquality.semanticDeepEqual(object.get("endpoints"), old.get("endpoints"))) {
      return slice;
    }
    Set<String> storedNodes = new HashSet<>();
    for (ObjectValue endpoint : old.objects("endpoints")) {
      topologyNode(endpoint).filter(name -> !name.isEmpty()).ifPresent(storedNodes::add);
    }
    return withoutTopology(slice, storedNodes);
  }

  private static ObjectValue withoutTopology(ObjectValue slice, Set<String> storedNodes) {
    return ListItems.mapObjectsAt(
        slice, endpoint -> withNodeName(endpoint, storedNodes).without(TOPOLOGY), "endpoints");
  }

  private static ObjectValue withNodeName(ObjectValue endpoint, Set<String> storedNodes) {
    Optional<String> node =
        topologyNode(endpoint).filter(name -> !endpoint.has(NODE) && storedNodes.contains(name));
    return node.isPresent() ? endpoint.with(NODE, Value.of(node.get())) : endpoint;
  }

  private static Optional<String> topologyNode(ObjectValue endpoint) {
    return endpoint.text(TOPOLOGY, "kubernetes.io/hostname");
  }
}
