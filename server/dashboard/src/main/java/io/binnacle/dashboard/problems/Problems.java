package io.binnacle.dashboard.problems;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.dashboard.health.Category;
import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.dashboard.objects.UserObjects;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.ObjectKey;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the problems among the objects that a user may list.
public final class Problems {
  /// The others are only counted.
  static final int MAX_PROBLEMS = 100;

  /// Besides Pods, workloads and Nodes, the resources without which problems are missed.
  private static final Set<String> EXPECTED =
      Set.of(
          "apiservices.apiregistration.k8s.io",
          Inventory.EVENTS,
          Inventory.CLAIMS,
          Inventory.SERVICES);

  /// @param forbidden the resources that the user may not list, so that problems may be missed
  public record Overview(
      List<ProblemReport> problems,
      int omitted,
      int startingPods,
      Map<Health.Level, Integer> pods,
      Map<Health.Level, Integer> workloads,
      Map<Health.Level, Integer> nodes,
      List<String> forbidden) {}

  private Problems() {}

  /// Returns the problems, worst first, and counts of objects by level. Cluster-scoped objects are
  /// included for any namespace, except the other Namespaces and the Nodes without its Pods.
  ///
  /// @param namespace empty for all namespaces
  /// @param listsEach whether to return all problems, without merging those that are alike
  /// @throws ApiException 404 if the user can see that the namespace does not exist
  public static Overview find(
      UserObjects objects, String namespace, boolean listsEach, Instant now) {
    ResourceDefinition namespaces = objects.resource(Inventory.NAMESPACES);
    ObjectKey key = new ObjectKey("", namespace);
    if (!namespace.isEmpty() && objects.may("get", namespaces, key)) {
      objects.getOrThrow(namespaces, key);
    }
    Inventory inventory = inventory(objects, namespace);
    List<String> forbidden =
        objects.resources().stream()
            .map(resource -> resource.address().qualifiedResource())
            .filter(name -> !inventory.mayList(name))
            .filter(name -> Category.of(name) != Category.OTHER || EXPECTED.contains(name))
            .toList();
    return of(inventory, namespace, forbidden, listsEach, now);
  }

  /// Returns the worst problems of some objects, such as a workload and its dependents.
  ///
  /// @param namespace that of the objects; empty if they can be in any
  public static List<ProblemReport> among(
      UserObjects objects, String namespace, List<ObjectSummary> examined, int limit, Instant now) {
    Set<String> uids =
        examined.stream()
            .filter(object -> Symptoms.isPossible(object, now))
            .map(ObjectSummary::uid)
            .collect(Collectors.toSet());
    if (uids.isEmpty()) {
      return List.of();
    }
    Causes causes =
        new Causes(inventory(objects, namespace), each -> uids.contains(each.uid()), now);
    return reports(Floods.merge(causes.problems()), limit, now);
  }

  private static List<ProblemReport> reports(List<Problem> sorted, int limit, Instant now) {
    return Floods.limit(sorted, limit).stream().map(problem -> problem.report(now)).toList();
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

  /// A Node concerns a namespace only if it has one of its Pods.
  private static Predicate<ObjectSummary> concerns(String namespace, Inventory inventory) {
    if (namespace.isEmpty() || !inventory.mayList(Inventory.PODS)) {
      return _ -> true;
    }
    Set<String> used =
        inventory.list(Inventory.PODS).stream()
            .flatMap(pod -> pod.node().stream())
            .collect(Collectors.toSet());
    return object ->
        !object.resourceName().equals(Inventory.NODES) || used.contains(object.key().name());
  }

  static Overview of(
      Inventory inventory,
      String namespace,
      List<String> forbidden,
      boolean listsEach,
      Instant now) {
    Causes causes = new Causes(inventory, concerns(namespace, inventory), now);
    List<Problem> all = listsEach ? causes.problems() : Floods.merge(causes.problems());
    List<ProblemReport> shown = reports(all, listsEach ? all.size() : MAX_PROBLEMS, now);
    return new Overview(
        shown,
        all.size() - shown.size(),
        causes.startingPods(),
        tally(inventory.list(Inventory.PODS).stream().map(pod -> levelInLists(pod, now))),
        tally(topWorkloads(inventory).map(workload -> levelWithDependents(workload, causes, now))),
        tally(inventory.list(Inventory.NODES).stream().map(node -> levelInLists(node, now))),
        forbidden);
  }

  private static Map<Health.Level, Integer> tally(Stream<Health.Level> levels) {
    Map<Health.Level, Integer> counts = new EnumMap<>(Health.Level.class);
    for (Health.Level level : Health.Level.values()) {
      counts.put(level, 0);
    }
    levels.forEach(level -> counts.merge(level, 1, Integer::sum));
    return counts;
  }

  /// The overview links each count to a list, which must show the same numbers.
  private static Health.Level levelInLists(ObjectSummary object, Instant now) {
    return object.status().at(now).level();
  }

  /// A workload that is part of no problem is never a warning or an error.
  private static Health.Level levelWithDependents(
      ObjectSummary workload, Causes causes, Instant now) {
    boolean isOk = levelInLists(workload, now) == Health.Level.OK;
    return causes.levelOf(workload).orElse(isOk ? Health.Level.OK : Health.Level.INFO);
  }

  private static Stream<ObjectSummary> topWorkloads(Inventory inventory) {
    return inventory.byResource().entrySet().stream()
        .filter(resource -> Category.of(resource.getKey()) == Category.WORKLOADS)
        .flatMap(resource -> resource.getValue().stream())
        .filter(workload -> !isPartOfWorkload(workload, inventory));
  }

  private static boolean isPartOfWorkload(ObjectSummary object, Inventory inventory) {
    return inventory
        .ownerOf(object)
        .filter(owner -> Category.of(owner.resourceName()) == Category.WORKLOADS)
        .isPresent();
  }
}
