package io.binnacle.controllers.garbagecollector;

import static io.binnacle.controllers.common.ExpectedFailure.NOT_FOUND;

import io.binnacle.controllers.discovery.Discovery;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.apiregistration.v1.APIService;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The kinds of aggregated APIs. The server does not cache their objects, so this class lists them
/// periodically into the graph. Thread-safe, if only one thread polls each group.
final class AggregatedKinds {

  static final Duration POLL_PERIOD = Duration.ofSeconds(15);

  private static final Logger LOG = LoggerFactory.getLogger(AggregatedKinds.class);
  private static final String PAGE_SIZE = "500";

  private final Supplier<List<APIService>> apiServices;
  private final Predicate<String> isLocal;
  private final OwnerGraph graph;

  /// The resources of each group, one for each kind.
  private final Map<String, List<ApiResource>> byGroup = new ConcurrentHashMap<>();

  /// @param apiServices returns all APIServices
  /// @param isLocal whether the server itself serves a kind, whose objects it then already observes
  AggregatedKinds(
      Supplier<List<APIService>> apiServices, Predicate<String> isLocal, OwnerGraph graph) {
    this.isLocal = isLocal;
    this.apiServices = apiServices;
    this.graph = graph;
  }

  /// Returns the group of an APIService; empty if the server serves that API itself.
  static Optional<String> groupOf(APIService apiService) {
    return Optional.of(apiService.spec().group())
        .filter(group -> !group.isEmpty() && apiService.spec().service().isPresent());
  }

  /// Returns the aggregated versions of a group, the preferred one first.
  private List<String> versionsOf(String group) {
    return apiServices.get().stream()
        .filter(apiService -> groupOf(apiService).equals(Optional.of(group)))
        .sorted(Comparator.comparingInt(AggregatedKinds::priorityOf).reversed())
        .map(apiService -> apiService.spec().version())
        .toList();
  }

  private static int priorityOf(APIService apiService) {
    return apiService.spec().versionPriority();
  }

  boolean isRegistered(String group) {
    return !versionsOf(group).isEmpty();
  }

  /// Reads the kinds and objects of a group into the graph. What cannot be read stays as it was.
  ///
  /// @return whether the kinds have changed
  boolean poll(String group, ControllerClient client) {
    List<ApiResource> before = byGroup.getOrDefault(group, List.of());
    List<ApiResource> resources = discover(group, client);
    byGroup.put(group, resources);
    List<Kind> kinds = collectable(resources);
    for (Kind former : collectable(before)) {
      if (kinds.stream().noneMatch(kind -> kind.name().equals(former.name()))) {
        graph.retain(former.name(), Set.of());
      }
    }
    for (Kind kind : kinds) {
      try {
        list(kind, client);
      } catch (ApiFailure e) {
        logFailure(kind.name(), e);
      }
    }
    return !resources.equals(before);
  }

  private List<ApiResource> discover(String group, ControllerClient client) {
    Map<String, ApiResource> byKind = new LinkedHashMap<>();
    for (String version : versionsOf(group)) {
      List<ApiResource> resources;
      try {
        resources = new Discovery(client).resourcesOf(group, version);
      } catch (ApiFailure e) {
        logFailure(group + "/" + version, e);
        resources =
            byGroup.getOrDefault(group, List.of()).stream()
                .filter(resource -> resource.address().version().equals(version))
                .toList();
      }
      resources.forEach(resource -> byKind.putIfAbsent(resource.kind(), resource));
    }
    return List.copyOf(byKind.values());
  }

  /// An unavailable API already shows in its APIService, so each poll does not warn again.
  private static void logFailure(String api, ApiFailure failure) {
    LOG.atDebug()
        .addKeyValue("api", api)
        .addKeyValue("error", failure.getMessage())
        .log("cannot read an aggregated API for garbage collection");
  }

  private List<Kind> collectable(List<ApiResource> resources) {
    return resources.stream()
        .filter(Kind::isCollectable)
        .map(Kind::ofAggregated)
        .filter(kind -> !isLocal.test(kind.name()))
        .toList();
  }

  private void list(Kind kind, ControllerClient client) throws ApiFailure {
    List<String> path = Discovery.pathOf(kind.resource(), /* namespace= */ "");
    Set<ObjectKey> existing = new HashSet<>();
    Set<String> tokens = new HashSet<>();
    String token = "";
    // The last page has the empty token. A faulty server could also repeat another one.
    while (tokens.add(token)) {
      ObjectValue page = client.fetchPath(path, Map.of("limit", PAGE_SIZE, "continue", token));
      for (ObjectValue object : page.objects("items")) {
        ObjectKey key = AnyObject.of(object).key();
        existing.add(key);
        graph.put(GraphNode.of(kind, key, object));
      }
      token = page.text("metadata", "continue").orElse("");
    }
    graph.retain(kind.name(), existing);
  }

  /// @param name the kind and its group, e.g. `Widget.example.com`
  Optional<Kind> find(String name) {
    return byGroup.values().stream()
        .flatMap(List::stream)
        .map(Kind::ofAggregated)
        .filter(kind -> kind.isNamed(name))
        .findFirst();
  }

  /// Returns the kinds whose objects can be dependents, including those of groups that have not
  /// been polled yet.
  List<Kind> collectable(ControllerClient client) {
    return apiServices.get().stream()
        .flatMap(apiService -> groupOf(apiService).stream())
        .distinct()
        .map(
            group ->
                Optional.ofNullable(byGroup.get(group)).orElseGet(() -> discover(group, client)))
        .flatMap(resources -> collectable(resources).stream())
        .toList();
  }

  /// Whether the API serves a kind at this moment. Only then does status 404 prove that an object
  /// does not exist.
  static boolean isServed(Kind kind, ControllerClient client) throws ApiFailure {
    GroupVersionResource address = kind.resource();
    try {
      return new Discovery(client)
          .resourcesOf(address.group(), address.version()).stream()
              .anyMatch(
                  resource ->
                      resource.address().equals(address) && resource.verbs().contains("get"));
    } catch (ApiFailure e) {
      if (NOT_FOUND.matches(e)) {
        return false;
      }
      throw e;
    }
  }
}
