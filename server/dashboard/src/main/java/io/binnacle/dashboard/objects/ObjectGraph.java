package io.binnacle.dashboard.objects;

import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.ObjectKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// The owners and dependents of an object, and the nodes of the Pods among them. For a Node, its
/// Pods count as dependents.
public final class ObjectGraph {
  /// For each object; unhealthy ones come first. The others are only counted.
  static final int MAX_DEPENDENTS = 12;

  private static final int MAX_VERTICES = 150;

  private final UserObjects objects;
  private final Instant now;
  private final Map<String, Vertex> vertices = new LinkedHashMap<>();
  private final List<Edge> edges = new ArrayList<>();

  /// The IDs of Pods, by the names of their nodes.
  private final Map<String, List<String>> placements = new LinkedHashMap<>();

  private int lastColumn;

  public record Graph(List<Vertex> vertices, List<Edge> edges) {}

  /// @param column 0 for the object itself, and negative for its owners
  /// @param object has no health if it is missing, or if the user may not read it
  record Vertex(String id, int column, ObjectLink object, OptionalInt omittedDependents) {}

  /// Leads from left to right.
  record Edge(String from, String to) {}

  private ObjectGraph(UserObjects objects, Instant now) {
    this.objects = objects;
    this.now = now;
  }

  /// @throws ApiException 403 or 404 as for a `get` of the object
  public static Graph of(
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
    return new Graph(List.copyOf(graph.vertices.values()), graph.edges);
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
        add(reference.uid(), ObjectLink.of(name, reference.kind().kind(), key), column);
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
    OptionalInt omitted = OptionalInt.of(direct.size() - shown.size());
    vertices.computeIfPresent(
        owner.uid(), (id, vertex) -> new Vertex(id, vertex.column(), vertex.object(), omitted));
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
                  .map(node -> node.linkWithHealth(now))
                  .orElseGet(() -> ObjectLink.of("nodes", "Node", key)),
              column);
          pods.forEach(pod -> connect(pod, id));
        });
  }

  private void add(ObjectSummary object, int column) {
    add(object.uid(), object.linkWithHealth(now), column);
    object
        .node()
        .ifPresent(
            node -> placements.computeIfAbsent(node, _ -> new ArrayList<>()).add(object.uid()));
  }

  private void add(String id, ObjectLink object, int column) {
    vertices.put(id, new Vertex(id, column, object, OptionalInt.empty()));
    lastColumn = Math.max(lastColumn, column);
  }

  private void connect(String from, String to) {
    edges.add(new Edge(from, to));
  }
}
