package io.binnacle.dashboard.problems;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.dashboard.health.Category;
import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.dashboard.objects.UserObjects;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds the problems among the objects that a user may list.
public final class Problems {
  /// The others are only counted.
  static final int MAX_PROBLEMS = 100;

  /// Besides Pods, workloads and Nodes, the resources without which problems are missed.
  private static final Set<String> EXPECTED =
      Set.of(
          "apiservices.apiregistration.k8s.io",
          Inventory.EVENTS,
          "persistentvolumeclaims",
          "services");

  private Problems() {}

  /// Returns the problems, worst first, and counts of objects by level. Cluster-scoped objects are
  /// included for any namespace, except the other Namespaces.
  ///
  /// @param namespace empty for all namespaces
  public static ObjectValue find(UserObjects objects, String namespace, Instant now) {
    Inventory inventory = inventory(objects, namespace);
    List<String> forbidden =
        objects.resources().stream()
            .map(resource -> resource.address().qualifiedResource())
            .filter(name -> !inventory.mayList(name))
            .filter(name -> Category.of(name) != Category.OTHER || EXPECTED.contains(name))
            .toList();
    return of(inventory, now).with("forbidden", TextLists.of(forbidden));
  }

  /// Returns the worst problems of some objects, such as a workload and its dependents.
  ///
  /// @param namespace that of the objects; empty if they can be in any
  public static ListValue among(
      UserObjects objects, String namespace, List<ObjectSummary> examined, int limit, Instant now) {
    Set<String> uids =
        examined.stream()
            .filter(object -> Symptoms.isPossible(object, now))
            .map(ObjectSummary::uid)
            .collect(Collectors.toSet());
    if (uids.isEmpty()) {
      return new ListValue(List.of());
    }
    Causes causes =
        new Causes(inventory(objects, namespace), each -> uids.contains(each.uid()), now);
    List<Problem> shown = Floods.limit(Floods.merge(causes.problems()), limit);
    return new ListValue(shown.stream().<Value>map(each -> each.toJson(now)).toList());
  }

  private static Inventory inventory(UserObjects objects, String namespace) {
    Map<String, List<ObjectSummary>> byResource = new TreeMap<>();
    for (ResourceDefinition resource : objects.resources()) {
      String scope = resource.namespaced() ? namespace : ObjectStore.ALL_NAMESPACES;
      if (objects.may("list", resource, scope)) {
        byResource.put(resource.address().qualifiedResource(), objects.list(resource, scope));
      }
    }
    if (!namespace.isEmpty()) {
      byResource.computeIfPresent(
          Inventory.NAMESPACES,
          (_, all) -> all.stream().filter(each -> each.key().name().equals(namespace)).toList());
    }
    return new Inventory(byResource);
  }

  static ObjectValue of(Inventory inventory, Instant now) {
    Causes causes = new Causes(inventory, _ -> true, now);
    List<Problem> all = Floods.merge(causes.problems());
    List<Value> shown =
        Floods.limit(all, MAX_PROBLEMS).stream().<Value>map(each -> each.toJson(now)).toList();
    return ObjectValue.builder()
        .put("problems", new ListValue(shown))
        .put("omitted", all.size() - shown.size())
        .put("startingPods", causes.startingPods())
        .put("pods", tally(Category.PODS, inventory, causes, now))
        .put("workloads", tally(Category.WORKLOADS, inventory, causes, now))
        .put("nodes", tally(Category.NODES, inventory, causes, now))
        .build();
  }

  /// Counts objects by level. An object that is part of no problem is never a warning or an error.
  private static ObjectValue tally(
      Category category, Inventory inventory, Causes causes, Instant now) {
    Map<Health.Level, Integer> counts = new EnumMap<>(Health.Level.class);
    for (Map.Entry<String, List<ObjectSummary>> resource : inventory.byResource().entrySet()) {
      if (Category.of(resource.getKey()) != category) {
        continue;
      }
      for (ObjectSummary object : resource.getValue()) {
        if (category != Category.WORKLOADS || !isPartOfWorkload(object, inventory)) {
          boolean isOk = object.status().at(now).level() == Health.Level.OK;
          Health.Level level =
              causes.levelOf(object).orElse(isOk ? Health.Level.OK : Health.Level.INFO);
          counts.merge(level, 1, Integer::sum);
        }
      }
    }
    ObjectValue.Builder json = ObjectValue.builder();
    for (Health.Level level : Health.Level.values()) {
      json.put(level.id(), counts.getOrDefault(level, 0));
    }
    return json.build();
  }

  private static boolean isPartOfWorkload(ObjectSummary object, Inventory inventory) {
    return inventory
        .ownerOf(object)
        .filter(
            owner ->
                Category.of(owner.resource().address().qualifiedResource()) == Category.WORKLOADS)
        .isPresent();
  }
}
