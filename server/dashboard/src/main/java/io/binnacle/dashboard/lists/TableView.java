package io.binnacle.dashboard.lists;

import io.binnacle.dashboard.objects.ObjectResultCache;
import io.binnacle.dashboard.objects.ReadYourWrites;
import io.binnacle.dashboard.objects.SummaryCache;
import io.binnacle.httpserver.JsonResponse;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.exchange.AuditObject;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.ObjectView;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.operation.ResourceHandlers;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.spi.model.ObjectKey;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/// The representation of a list that `binnacleView=list` selects: a range of its rows in the order
/// of any column, with their health. It is a response to the ordinary list request, so that
/// request's authorization and audit apply, and it uses only the objects that the request selects.
///
/// The parameters are the selectors and those of [ListQuery]. Resources that this server does not
/// store return their ordinary list. Thread-safe.
public final class TableView implements OperationDispatcher {
  private final OperationDispatcher others;
  private final OperationDispatcher ordinaryLists;
  private final Supplier<ReadYourWrites> writes;
  private final Supplier<ResourceCatalog> catalog;
  private final SummaryCache summaries;
  private final Clock clock;
  private final ObjectResultCache cache = new ObjectResultCache();

  /// @param others handles the requests that do not select this view
  /// @param ordinaryLists handles those that select it for a path without stored objects
  public TableView(
      OperationDispatcher others,
      OperationDispatcher ordinaryLists,
      Supplier<ReadYourWrites> writes,
      Supplier<ResourceCatalog> catalog,
      SummaryCache summaries,
      Clock clock) {
    this.others = others;
    this.ordinaryLists = ordinaryLists;
    this.writes = writes;
    this.catalog = catalog;
    this.summaries = summaries;
    this.clock = clock;
  }

  @Override
  public Response dispatch(OperationRequest request) {
    if (request.verb() != Verb.LIST
        || !QueryParameters.text(request.query(), "binnacleView").equals("list")) {
      return others.dispatch(request);
    }
    Optional<ServedResource> resource =
        catalog
            .get()
            .findServed(request.resource())
            .filter(served -> isStoredCollection(request, served));
    return resource.isPresent() ? list(request, resource.get()) : ordinaryLists.dispatch(request);
  }

  /// The request was authorized in the namespace of its path, which must not open cluster-scoped
  /// objects.
  private static boolean isStoredCollection(OperationRequest request, ServedResource resource) {
    return resource.definition().isStored()
        && request.name().isEmpty()
        && request.subresource().isEmpty()
        && (resource.definition().namespaced() || request.namespace().isEmpty());
  }

  private Response list(OperationRequest request, ServedResource resource) {
    RequestTarget target =
        new RequestTarget(
            request,
            resource,
            ResourceHandlers.generic(resource),
            new ObjectKey(request.namespace(), ""),
            new ObjectView.WholeObject(resource));
    ResourceSnapshot snapshot = writes.get().snapshot(resource.definition(), request.deadline());
    ListRows rows = new ListRows(resource, summaries, cache, clock.instant());
    return JsonResponse.of(new TableRequest(target, rows, cache).read(snapshot))
        .withAuditObject(AuditObject.BODY);
  }
}
