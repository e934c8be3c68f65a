package io.binnacle.kernel.engine;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.kernel.catalog.KindSchemas;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.ObjectView;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.operation.ResourceHandlers;
import io.binnacle.kernel.operation.ResourceWithHandlers;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.registry.ReadBarrier;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.SubresourceDefinition;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the operation for a request, as go-restful's routes do upstream: 404 for unknown paths,
/// 405 for unsupported methods. Custom resources have no such routes upstream, and other errors.
/// Thread-safe.
final class ResourceDispatcher implements OperationDispatcher {
  private static final List<Verb> NAMED_VERBS =
      List.of(Verb.GET, Verb.UPDATE, Verb.PATCH, Verb.DELETE);

  /// The time that kube-apiserver allows for a write of one object, including all its webhooks.
  private static final Duration LONGEST_WRITE = Duration.ofSeconds(34);

  private final Set<EngineOption> engineOptions;
  private final LiveCatalog catalog;
  private final Map<Verb, Operation> verbs;
  private final Map<GroupVersionResource, ResourceHandlers> handlers;

  /// @param verbs the operation for each verb of stored resources
  /// @param handlers the handlers of the resources that need more than the generic ones
  ResourceDispatcher(
      Set<EngineOption> engineOptions,
      LiveCatalog catalog,
      Map<Verb, Operation> verbs,
      Map<GroupVersionResource, ResourceHandlers> handlers) {
    this.engineOptions = engineOptions;
    this.catalog = catalog;
    this.verbs = HashTables.copyOf(verbs);
    this.handlers = HashTables.copyOf(handlers);
  }

  @Override
  public Response dispatch(OperationRequest request) {
    return ReadBarrier.during(() -> findAndExecute(withTimeLimit(request)));
  }

  private static OperationRequest withTimeLimit(OperationRequest request) {
    return switch (request.verb()) {
      case CREATE, UPDATE, PATCH, DELETE -> request.limitedTo(LONGEST_WRITE);
      case GET, LIST, WATCH, DELETE_COLLECTION, OPTIONS, NONE -> request;
    };
  }

  private Response findAndExecute(OperationRequest request) {
    GroupVersionResource address = request.resource();
    ResourceCatalog served =
        request.raw().client().isInternal() ? catalog.get() : catalog.get().enabled();
    Optional<ServedResource> found = served.findServed(address);
    if (found.isEmpty()) {
      if (!served.isBuiltIn(address.group())) {
        return pageNotFound();
      }
      throw ApiErrors.resourceNotServed();
    }
    ServedResource resource = found.get();
    if (isCustom(resource) && !fitsScope(request, resource.definition())) {
      return pageNotFound();
    }
    ObjectKey key = key(request, resource.definition());
    checkName(key.name());
    try {
      return request.subresource().isEmpty()
          ? dispatchResource(request, resource, key)
          : dispatchSubresource(request, resource, key, served);
    } catch (ApiException e) {
      // Its definition was deleted while the request ran: answer as to the next one.
      if (e.status().code() == 404
          && isCustom(resource)
          && catalog.get().findServed(address).isEmpty()) {
        return pageNotFound();
      }
      throw e;
    }
  }

  private static boolean isCustom(ServedResource resource) {
    return resource.goType().isEmpty();
  }

  /// Whether the path of a custom resource names a namespace if the resource is namespaced, and
  /// none otherwise. A cluster-scoped custom resource may have the name `namespaces`: the path of
  /// its object `a` looks like that of a Namespace, and was authorized in the namespace `a`.
  private static boolean fitsScope(OperationRequest request, ResourceDefinition definition) {
    boolean spansNamespaces = request.verb() == Verb.LIST || request.verb() == Verb.WATCH;
    return definition.namespaced()
        ? spansNamespaces || !request.namespace().isEmpty()
        : request.namespace().isEmpty();
  }

  private Response dispatchResource(
      OperationRequest request, ServedResource resource, ObjectKey key) {
    ResourceDefinition definition = resource.definition();
    Verb verb = request.verb();
    if (!supports(verb, definition, key)) {
      if (!key.name().isEmpty()
          && NAMED_VERBS.stream().map(Verb::word).noneMatch(definition::supports)) {
        // A resource that can only be created has no path for a single object.
        throw ApiErrors.resourceNotServed();
      }
      throw isCustom(resource) && definition.isStored() && key.name().isEmpty()
          ? ApiErrors.badRequest("name must be provided")
          : ApiErrors.methodNotAllowed();
    }
    RequestTarget target = target(request, resource, key, new ObjectView.WholeObject(resource));
    Optional<Operation> own = target.handlers().operationFor(request);
    if (own.isPresent()) {
      return own.get().execute(target);
    }
    if (!definition.isStored()) {
      throw ApiErrors.resourceNotServed();
    }
    return operation(verb).execute(target);
  }

  /// Whether the resource supports the verb on a path with this key.
  private static boolean supports(Verb verb, ResourceDefinition definition, ObjectKey key) {
    boolean named = !key.name().isEmpty();
    boolean namespaceFits = !definition.namespaced() || !key.namespace().isEmpty();
    boolean pathFits =
        switch (verb) {
          case GET, UPDATE, PATCH, DELETE -> named;
          case CREATE, DELETE_COLLECTION -> !named && namespaceFits;
          case LIST -> !named;
          case WATCH -> true;
          case OPTIONS, NONE -> false;
        };
    return pathFits && definition.supports(verb.word());
  }

  private Response dispatchSubresource(
      OperationRequest request, ServedResource resource, ObjectKey key, ResourceCatalog served) {
    ResourceDefinition definition = resource.definition();
    SubresourceDefinition subresource =
        definition
            .subresource(request.subresource())
            .orElseThrow(
                () ->
                    isCustom(resource)
                        ? ApiErrors.notFound(definition.address(), key.name())
                        : ApiErrors.resourceNotServed());
    if (key.name().isEmpty()) {
      throw ApiErrors.resourceNotServed();
    }
    if (request.verb() == Verb.WATCH) {
      // Subresources cannot be watched.
      throw ApiErrors.resourceNotServed();
    }
    Optional<Operation> own = handlersOf(resource).operationFor(request);
    if (own.isEmpty() && !subresource.verbs().contains(request.verb().word())) {
      throw isCustom(resource)
          ? ApiErrors.methodNotSupported(definition.address(), request.verb().word())
          : ApiErrors.methodNotAllowed();
    }
    RequestTarget target = target(request, resource, key, view(resource, subresource, served));
    if (own.isPresent()) {
      return own.get().execute(target);
    }
    if (request.verb() == Verb.CREATE) {
      throw ApiErrors.resourceNotServed();
    }
    target.updateStrategy(); // fails with 404 if the subresource has none
    return operation(request.verb()).execute(target);
  }

  private static ObjectView view(
      ServedResource resource, SubresourceDefinition subresource, ResourceCatalog served) {
    Optional<ServedResource> type = resource.subresourceType(subresource.name());
    if (type.isPresent()) {
      return new ObjectView.Unstored(type.get());
    }
    if (subresource.kind().equals(resource.definition().kind())) {
      return new ObjectView.WholeObject(resource);
    }
    StructSchema schema = KindSchemas.of(served, subresource.kind());
    return subresource.name().equals("scale")
        ? new ObjectView.Scale(subresource.kind(), schema, resource.scale().orElseThrow())
        : new ObjectView.OtherType(subresource.kind(), schema);
  }

  private Operation operation(Verb verb) {
    Operation operation = verbs.get(verb);
    if (operation == null) {
      throw ApiErrors.methodNotAllowed();
    }
    return operation;
  }

  private RequestTarget target(
      OperationRequest request, ServedResource resource, ObjectKey key, ObjectView view) {
    resource
        .deprecationWarning()
        .ifPresent(
            warning -> {
              request.warnings().add(warning);
              request.audit().annotate("k8s.io/deprecated", "true");
              if (!resource.removedRelease().isEmpty()) {
                request.audit().annotate("k8s.io/removed-release", resource.removedRelease());
              }
            });
    return new RequestTarget(request, resource, handlersOf(resource), key, view);
  }

  private ResourceHandlers handlersOf(ServedResource resource) {
    if (resource instanceof ResourceWithHandlers own) {
      return own.handlers();
    }
    ResourceHandlers bound = handlers.get(resource.definition().address());
    return bound == null || isCustom(resource) ? ResourceHandlers.generic(resource) : bound;
  }

  /// The key of the object in the path. The request was authorized in the namespace of its path, so
  /// the path must fit the scope of the resource: cluster-scoped objects, Namespaces among them,
  /// cannot be addressed through a namespace.
  private static ObjectKey key(OperationRequest request, ResourceDefinition definition) {
    boolean allNamespaces = request.namespace().isEmpty();
    boolean scopeFits =
        definition.namespaced()
            ? !allNamespaces || request.name().isEmpty()
            : !request.inNamespace();
    boolean subpathFits = request.subpath().isEmpty() || request.subresource().equals("proxy");
    if (!scopeFits || !subpathFits) {
      throw ApiErrors.resourceNotServed();
    }
    return new ObjectKey(definition.namespaced() ? request.namespace() : "", request.name());
  }

  /// Refuses names that cannot be a path segment.
  private static void checkName(String name) {
    List<String> errors = NameRules.pathSegment(name);
    if (!errors.isEmpty()) {
      throw ApiErrors.badRequest(
          "Name parameter invalid: " + FieldError.quote(name) + ": " + String.join(";", errors));
    }
  }

  private Response pageNotFound() {
    if (engineOptions.contains(EngineOption.REPORTS_UNKNOWN_PATHS_AS_STATUS)) {
      throw ApiErrors.pageNotFound();
    }
    return Response.pageNotFound();
  }
}
