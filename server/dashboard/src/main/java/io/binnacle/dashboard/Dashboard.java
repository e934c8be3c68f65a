package io.binnacle.dashboard;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.dashboard.history.ChainView;
import io.binnacle.dashboard.history.SecretDisplay;
import io.binnacle.dashboard.lists.TableView;
import io.binnacle.dashboard.objects.ObjectGraph;
import io.binnacle.dashboard.objects.ObjectSearch;
import io.binnacle.dashboard.objects.ReadYourWrites;
import io.binnacle.dashboard.objects.RemainingObjects;
import io.binnacle.dashboard.objects.SummaryCache;
import io.binnacle.dashboard.objects.UserObjects;
import io.binnacle.dashboard.objects.VisibleNamespaces;
import io.binnacle.dashboard.pods.PodReport;
import io.binnacle.dashboard.pods.RelatedPods;
import io.binnacle.dashboard.problems.Problems;
import io.binnacle.httpserver.JsonResponse;
import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.access.Impersonation;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Deadline;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// The routes below `/binnacle/ui`. Those in `api/` combine many objects, and are not a stable API.
/// Thread-safe.
public final class Dashboard {
  private static final String API = DashboardFiles.ROOT + "/api/";

  private final Supplier<DashboardStore> store;
  private final Supplier<ResourceCatalog> catalog;
  private final AuthorizationChain authorization;
  private final Impersonation impersonation;
  private final Clock clock;
  private final SummaryCache summaries = new SummaryCache();
  private final ChainView chains = new ChainView();

  /// @param store throws an `ApiException` until the store is open
  public Dashboard(
      Supplier<DashboardStore> store,
      Supplier<ResourceCatalog> catalog,
      AuthorizationChain authorization,
      Impersonation impersonation,
      Clock clock) {
    this.store = store;
    this.catalog = catalog;
    this.authorization = authorization;
    this.impersonation = impersonation;
    this.clock = clock;
  }

  public PathHandler routes() {
    List<Route> routes = new ArrayList<>();
    routes.add(api("namespaces", (objects, _) -> VisibleNamespaces.of(objects)));
    routes.add(api("search", this::search));
    routes.add(api("problems", this::problems));
    routes.add(api("graph", this::graph));
    routes.add(api("pods", this::pods));
    routes.add(api("remaining", this::remaining));
    routes.add(api("chain", this::chain));
    routes.addAll(new DashboardFiles().routes());
    return new Router(routes);
  }

  /// Returns a dispatcher that adds the [ObjectViews] and the [TableView] to the API.
  public OperationDispatcher withObjectViews(OperationDispatcher next) {
    OperationDispatcher views =
        new ObjectViews(next, store, catalog, authorization, impersonation, clock);
    return new TableView(views, next, () -> store.get().writes(), catalog, summaries, clock);
  }

  private Route api(String name, BiFunction<UserObjects, Query, Record> view) {
    return Route.get(
        API + name,
        call -> {
          UserObjects objects = objectsOf(call.user().get());
          Record result = view.apply(objects, call.request().query());
          objects.annotateAuditEvent();
          return JsonResponse.of(result);
        });
  }

  private UserObjects objectsOf(UserInfo user) {
    DashboardStore open = store.get();
    Deadline cacheDeadline = ReadYourWrites.deadline();
    open.writes().await(cacheDeadline);
    return new UserObjects(
        user,
        authorization,
        catalog.get(),
        open.objects(),
        open.writes(),
        cacheDeadline,
        summaries);
  }

  private ObjectSearch.Result search(UserObjects objects, Query query) {
    return ObjectSearch.find(
        objects, QueryParameters.text(query, "text"), segment(query, "namespace"), clock.instant());
  }

  private Problems.Overview problems(UserObjects objects, Query query) {
    return Problems.find(
        objects, segment(query, "namespace"), query.all("each").contains("true"), clock.instant());
  }

  private ObjectGraph.Graph graph(UserObjects objects, Query query) {
    ResourceDefinition resource = objects.resource(segment(query, "resource"));
    return ObjectGraph.of(objects, resource, key(resource, query), clock.instant());
  }

  private PodReport pods(UserObjects objects, Query query) {
    ResourceDefinition resource = objects.resource(segment(query, "resource"));
    RelatedPods pods = RelatedPods.of(objects, resource, key(resource, query));
    return PodReport.of(objects, pods, clock.instant());
  }

  private RemainingObjects remaining(UserObjects objects, Query query) {
    return RemainingObjects.of(objects, segment(query, "namespace"), clock.instant());
  }

  private Record chain(UserObjects objects, Query query) {
    ResourceDefinition resource = objects.resource(segment(query, "resource"));
    return chains.read(
        store.get().changes(),
        objects,
        new ChainView.Request(
            resource,
            key(resource, query),
            Math.max(1, QueryParameters.integer(query, "from").orElse(1)),
            QueryParameters.text(query, "known"),
            SecretDisplay.of(query)),
        objects.revision(resource),
        clock.instant());
  }

  private static ObjectKey key(ResourceDefinition resource, Query query) {
    ObjectKey key = new ObjectKey(segment(query, "namespace"), segment(query, "name"));
    if (key.name().isEmpty() || resource.namespaced() == key.namespace().isEmpty()) {
      throw ApiErrors.badRequest(
          resource.namespaced()
              ? "specify a name and a namespace"
              : "specify a name and no namespace");
    }
    return key;
  }

  /// With a slash, a parameter would be authorized as one name and read as another.
  private static String segment(Query query, String parameter) {
    String value = QueryParameters.text(query, parameter);
    List<String> errors = NameRules.pathSegment(value);
    if (!errors.isEmpty()) {
      throw ApiErrors.badRequest(parameter + " " + String.join("; ", errors));
    }
    return value;
  }
}
