package io.binnacle.dashboard.objects;

import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The owners and dependents of an object, and the nodes of the Pods among them. For a Node, its
/// Pods count as dependents.
public final class ObjectGraph {
  /// For each object; unhealthy ones come first. The others are only counted.
  static final int MAX_DEPENDENTS = 12;

  private static final int MAX_VERTICES = 150;

  private final UserObjects objects;
  private final Instant now;
  private final Map<String, ObjectValue> vertices = new LinkedHashMap<>();
  private final List<Value> edges = new ArrayList<>();

  /// The IDs of Pods, by the names of their nodes.
  private final Map<String, List<String>> placements = new LinkedHashMap<>();

  private int lastColumn;

  private ObjectGraph(UserObjects objects, Instant now) {
    this.objects = objects;
    this.now = now;
  }

  /// Returns the vertices, each with a column that is 0 for the object itself and negative for its
  /// owners, and the edges, from left to right. A vertex has no health if its object is missing, or
  /// if the user may not read it.
  ///
  /// @throws ApiException 403 or 404 as for a `get` of the object
  public static ObjectValue of(
      UserObjects objects, ResourceDefinition resource, ObjectKey key, Instant now) {
    ObjectSummary root = objects.getOrThrow(resource, key);
    ObjectGraph graph = new ObjectGraph(objects, now);
    graph.add(root, 0);
    graph.addOwners(root, -1);
    Dependents dependents = new Dependents(objects, key.namespace());
    if (resource.address().qualifiedResource().equals("nodes")) {
      graph.addDependents(root, Dependents.podsOn(objects, key.name()), dependents, 1);
    } else {
      graph.addDependents(root, dependents.of(root.uid()), dependents, 1);
      graph.addNodes();
    }
    return ObjectValue.builder()
        .put("vertices", new ListValue(List.copyOf(graph.vertices.values())))
        .put("edges", new ListValue(graph.edges))
        .build();
  }

  private void addOwners(ObjectSummary dependent, int column) {
    for (ObjectSummary.Owner reference : dependent.owners()) {
      if (vertices.size() >= MAX_VERTICES) {
        return;
      }
      connect(reference.uid(), dependent.uid());
      if (vertices.containsKey(reference.uid())) {
        continue;
      }
      Optional<ResourceDefinition> resource = objects.resource(reference.kind());
      boolean isNamespaced = resource.map(ResourceDefinition::namespaced).orElse(true);
      ObjectKey key =
          new ObjectKey(isNamespaced ? dependent.key().namespace() : "", reference.name());
      Optional<ObjectSummary> owner =
          resource
              .flatMap(definition -> objects.get(definition, key))
              .filter(found -> found.uid().equals(reference.uid()));
      if (owner.isPresent()) {
        add(owner.get(), column);
        addOwners(owner.get(), column - 1);
      } else {
        String name = resource.map(each -> each.address().qualifiedResource()).orElse("");
        add(reference.uid(), ObjectSummary.reference(name, reference.kind().kind(), key), column);
      }
    }
  }

  private void addDependents(
      ObjectSummary owner, List<ObjectSummary> direct, Dependents all, int column) {
    List<ObjectSummary> shown =
        direct.stream()
            .sorted(
                Comparator.comparing((ObjectSummary each) -> each.status().at(now).level())
                    .thenComparing(each -> !all.of(each.uid()).isEmpty())
                    .reversed())
            .limit(Math.clamp((long) MAX_VERTICES - vertices.size(), 0, MAX_DEPENDENTS))
            .toList();
    for (ObjectSummary dependent : shown) {
      connect(owner.uid(), dependent.uid());
      if (!vertices.containsKey(dependent.uid())) {
        add(dependent, column);
        addDependents(dependent, all.of(dependent.uid()), all, column + 1);
      }
    }
    vertices.computeIfPresent(
        owner.uid(),
        (_, vertex) ->
            vertex.with("omittedDependents", NumberValue.of(direct.size() - shown.size())));
  }

  private void addNodes() {
    ResourceDefinition nodes = objects.resource("nodes");
    int column = lastColumn + 1;
    placements.forEach(
        (name, pods) -> {
          ObjectKey key = new ObjectKey("", name);
          String id = "node/" + name;
          add(
              id,
              objects
                  .get(nodes, key)
                  .map(node -> node.toJson(now))
                  .orElseGet(() -> ObjectSummary.reference("nodes", "Node", key)),
              column);
          pods.forEach(pod -> connect(pod, id));
        });
  }

  private void add(ObjectSummary object, int column) {
    add(object.uid(), object.toJson(now), column);
    object
        .node()
        .ifPresent(
            node -> placements.computeIfAbsent(node, _ -> new ArrayList<>()).add(object.uid()));
  }

  private void add(String id, ObjectValue object, int column) {
    vertices.put(
        id,
        ObjectValue.builder().put("id", id).put("column", column).put("object", object).build());
    lastColumn = Math.max(lastColumn, column);
  }

  private void connect(String from, String to) {
    edges.add(ObjectValue.builder().put("from", from).put("to", to).build());
  }
}
