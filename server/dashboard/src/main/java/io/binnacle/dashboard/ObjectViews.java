package io.binnacle.dashboard;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.apimachinery.diff.SecretValues;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.health.ObjectStatus;
import io.binnacle.dashboard.history.Deleters;
import io.binnacle.dashboard.history.RevisionHistory;
import io.binnacle.dashboard.history.SecretDisplay;
import io.binnacle.dashboard.pods.FailingContainer;
import io.binnacle.httpserver.JsonResponse;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.access.Impersonation;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Other representations of one object, which the parameter `binnacleView` selects. They are
/// responses to the ordinary request for the object, so its authorization and audit apply.
///
/// - `details`: the object without `managedFields`, its YAML and its health; also for updates,
///   which can be an [EditedManifest]
/// - `history`: its retained revisions, for users who may also list it; `afterRevision` leaves out
///   those that the client has read before
///
/// Both hide the values of Secrets unless `showSecrets` is set. Thread-safe.
final class ObjectViews implements OperationDispatcher {
  private static final String PARAMETER = "binnacleView";
  private static final int NOT_FOUND = 404;

  private final OperationDispatcher next;
  private final Supplier<DashboardStore> store;
  private final Supplier<ResourceCatalog> catalog;
  private final AuthorizationChain authorization;
  private final Impersonation impersonation;
  private final Clock clock;

  ObjectViews(
      OperationDispatcher next,
      Supplier<DashboardStore> store,
      Supplier<ResourceCatalog> catalog,
      AuthorizationChain authorization,
      Impersonation impersonation,
      Clock clock) {
    this.next = next;
    this.store = store;
    this.catalog = catalog;
    this.authorization = authorization;
    this.impersonation = impersonation;
    this.clock = clock;
  }

  /// @param failingContainer the container whose log may explain why a Pod is unhealthy
  record Details(
      ObjectValue object, String yaml, Health health, Optional<String> failingContainer) {}

  @Override
  public Response dispatch(OperationRequest request) {
    Optional<String> view = request.query().first(PARAMETER);
    if (view.isEmpty()) {
      return Deleters.during(request, next);
    }
    boolean isGet = request.verb() == Verb.GET;
    if (request.subresource().isEmpty()) {
      if (view.get().equals("details") && (isGet || request.verb() == Verb.UPDATE)) {
        return details(request);
      }
      if (view.get().equals("history") && isGet) {
        return history(request);
      }
    }
    throw ApiErrors.badRequest(
        PARAMETER + " must be details or history for one object, or list for a list");
  }

  private static boolean showsSecrets(OperationRequest request) {
    return SecretDisplay.of(request.query()) != SecretDisplay.HIDDEN;
  }

  private Response details(OperationRequest request) {
    // In any other format, such as a Table, values could not be hidden.
    if (!request.headers().all("accept").equals(List.of("application/json"))) {
      throw ApiErrors.notAcceptable(List.of("application/json"));
    }
    Response response = next.dispatch(EditedManifest.withPreconditions(request));
    if (!(response instanceof Response.Content content) || content.status() / 100 != 2) {
      return response;
    }
    byte[] json = content.body().toArray();
    // An update has reserved as much, and must not fail after its commit.
    if (request.verb() == Verb.GET) {
      ObjectMemory.reserveToChange(Bytes.wrap(json));
    }
    ObjectValue object = ManagedFields.withoutEntries(JsonReader.readStored(json));
    boolean hides = SecretValues.isSecret(request.resource()) && !showsSecrets(request);
    ObjectValue shown = hides ? SecretValues.hide(object) : object;
    String resource = request.resource().qualifiedResource();
    Instant now = clock.instant();
    Health health = ObjectStatus.of(resource, object).at(now);
    Optional<String> failing =
        resource.equals("pods") && health.level() != Health.Level.OK
            ? FailingContainer.of(new ObjectKey(request.namespace(), request.name()), object, now)
                .map(FailingContainer::container)
            : Optional.empty();
    return JsonResponse.of(new Details(shown, YamlWriter.text(shown), health, failing))
        .withAuditObject(content.auditObject());
  }

  private Response history(OperationRequest request) {
    // Some objects are public, such as cluster-info, and a replay costs far more than a get.
    if (request.user().inGroup(UserInfo.ALL_UNAUTHENTICATED)) {
      throw ApiErrors.unauthorized();
    }
    Optional<ApiException> missing = Optional.empty();
    try {
      // Also checks that the path fits the scope of the resource.
      Response response = next.dispatch(request);
      if (response.status() / 100 != 2) {
        return response;
      }
    } catch (ApiException e) {
      if (e.status().code() != NOT_FOUND) {
        throw e;
      }
      missing = Optional.of(e);
    }
    ServedResource resource =
        catalog
            .get()
            .findServed(request.resource())
            .filter(served -> served.definition().isStored())
            .orElseThrow(ApiErrors::resourceNotServed);
    ResourceDefinition definition = resource.definition();
    ObjectKey key =
        new ObjectKey(definition.namespaced() ? request.namespace() : "", request.name());
    authorization.require(listAccess(request, key.namespace()));
    long after = Math.max(0, QueryParameters.integer(request.query(), "afterRevision").orElse(0));
    DashboardStore open = store.get();
    long last = open.writes().snapshot(definition, request.deadline()).revision();
    long start =
        key.namespace().isEmpty() || mayListInAllNamespaces(request)
            ? 0
            : open.changes().namespaceStart(key.namespace(), last, request.deadline());
    if (showsSecrets(request)) {
      start = Math.max(start, open.changes().valuesStart(definition.address()));
    }
    RevisionHistory.Report history =
        RevisionHistory.read(
            open.changes(),
            resource,
            key,
            new RevisionHistory.Range(Math.max(after, start), last),
            SecretDisplay.of(request.query()),
            request.deadline());
    if (missing.isPresent() && after == 0 && history.revisions().isEmpty()) {
      throw missing.get();
    }
    return JsonResponse.of(history);
  }

  private boolean mayListInAllNamespaces(OperationRequest request) {
    try {
      AccessRequest list = listAccess(request, ObjectStore.ALL_NAMESPACES);
      return authorization.evaluate(list).decision() instanceof Decision.Allow;
    } catch (ApiException impersonationDenied) {
      return false;
    }
  }

  /// In Kubernetes, a list at an earlier resource version reveals earlier values. A get does not.
  ///
  /// @throws ApiException 403 if the requester may not impersonate the user for this list
  private AccessRequest listAccess(OperationRequest request, String namespace) {
    GroupVersionResource resource = request.resource();
    Function<UserInfo, AccessRequest> listBy =
        user ->
            new AccessRequest.ResourceAccess(
                user,
                "list",
                resource.group(),
                resource.version(),
                resource.resource(),
                OperationRequest.NO_SUBRESOURCE,
                namespace,
                request.name());
    UserInfo user =
        impersonation.impersonate(
            listBy.apply(request.requester()), request.headers(), AuditTrail.NONE);
    return listBy.apply(user);
  }
}
