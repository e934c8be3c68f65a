package io.binnacle.apis.discovery;

import io.binnacle.apimachinery.value.DeepEquality;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.List;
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
    for (Value value : old.items("endpoints")) {
      topologyNode(value).filter(name -> !name.isEmpty()).ifPresent(storedNodes::add);
    }
    return withoutTopology(slice, storedNodes);
  }

  private static ObjectValue withoutTopology(ObjectValue slice, Set<String> storedNodes) {
    List<Value> endpoints = slice.items("endpoints");
    return endpoints.isEmpty()
        ? slice
        : slice.with(
            "endpoints",
            new ListValue(
                endpoints.stream().map(value -> withoutTopology(value, storedNodes)).toList()));
  }

  private static Value withoutTopology(Value value, Set<String> storedNodes) {
    if (!(value instanceof ObjectValue endpoint) || !endpoint.has(TOPOLOGY)) {
      return value;
    }
    Optional<String> node =
        topologyNode(endpoint).filter(name -> !endpoint.has(NODE) && storedNodes.contains(name));
    ObjectValue withoutTopology = endpoint.without(TOPOLOGY);
    return node.isPresent() ? withoutTopology.with(NODE, Value.of(node.get())) : withoutTopology;
  }

  private static Optional<String> topologyNode(Value endpoint) {
    return endpoint instanceof ObjectValue object
        ? object.text(TOPOLOGY, "kubernetes.io/hostname")
        : Optional.empty();
  }
}
