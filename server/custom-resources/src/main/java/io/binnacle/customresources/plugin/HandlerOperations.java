package io.binnacle.customresources.plugin;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.schema.TypeMetaErrors;
import io.binnacle.customresources.CustomResource;
import io.binnacle.kernel.engine.ResourceEngine;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.ObjectView;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.read.CollectionOptions;
import io.binnacle.kernel.read.SelectionPredicate;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.kernel.rendering.ComputedRendering;
import io.binnacle.kernel.write.CreateRequest;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.api.ApiHandler;
import io.binnacle.spi.api.ApiRequest;
import io.binnacle.spi.api.ComputedResource;
import io.binnacle.spi.api.Subresource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/// The steps around each call of one handler: negotiation, decoding, admission and validation
/// before it, and checking and rendering after it. Thread-safe.
final class HandlerOperations {
  private final ResourceEngine engine;
  private final ComputedRendering rendering;
  private final HandlerCalls calls;
  private final DeclaredKind kind;

  /// A method of the handler that responds to a submitted object.
  @FunctionalInterface
  private interface Creation {
    ObjectValue create(ApiRequest request, ObjectValue object)
        throws SpiException, InterruptedException;
  }

  HandlerOperations(
      ResourceEngine engine, ComputedRendering rendering, HandlerCalls calls, DeclaredKind kind) {
    this.engine = engine;
    this.rendering = rendering;
    this.calls = calls;
    this.kind = kind;
  }

  Response list(RequestTarget target, ComputedResource.Lister handler) {
    Exchange exchange = new Exchange(target);
    CollectionOptions options = CollectionOptions.of(target.request().query());
    if (!options.continueToken().isEmpty()) {
      throw ApiErrors.badRequest("continue key is not valid: lists of this resource have one page");
    }
    SelectionPredicate selection =
        SelectionPredicate.of(
            engine.catalog().get().features().version(), engine.steps().options(), target, options);
    ApiRequest request =
        new HandlerRequest(
            calls.extension(), target, selection::matchesLabels, /* dryRun= */ false);
    List<ObjectValue> items =
        exchange.call("list", () -> exchange.results.list(handler.list(request), selection));
    return rendering.list(target.request(), exchange.format, exchange.rendered(), items);
  }

  Response get(RequestTarget target, ComputedResource.Getter handler) {
    Exchange exchange = new Exchange(target);
    ApiRequest request = new HandlerRequest(calls.extension(), target);
    Optional<ObjectValue> object =
        exchange.call(
            "get", () -> handler.get(request, target.key().name()).map(exchange.results::single));
    return exchange.respond(200, object.orElseThrow(() -> notFound(target)));
  }

  Response get(RequestTarget target, Subresource.Reader handler) {
    Exchange exchange = new Exchange(target);
    ApiRequest request = new HandlerRequest(calls.extension(), target);
    ObjectValue parent = parent(target);
    return exchange.respond(
        200, exchange.call("get", () -> exchange.results.single(handler.get(request, parent))));
  }

  Response create(RequestTarget target, ComputedResource.Creator handler) {
    Exchange exchange = new Exchange(target);
    return exchange.create(exchange.read(), handler, handler::create);
  }

  Response create(RequestTarget target, Subresource.Action handler) {
    Exchange exchange = new Exchange(target);
    // First, since a client may take long to send the body.
    CreateRequest create = exchange.read();
    ObjectValue parent = parent(target);
    return exchange.create(
        create, handler, (request, object) -> handler.create(request, parent, object));
  }

  private ObjectValue parent(RequestTarget target) {
    ObjectVersion parent =
        engine
            .store()
            .get(
                target.definition(),
                target.key(),
                ResourceVersions.NEWEST,
                target.request().deadline())
            .orElseThrow(() -> notFound(target));
    ObjectMemory.reserveToRead(parent.stored(), parent::heapSize);
    return parent.value();
  }

  private static ApiException notFound(RequestTarget target) {
    return ApiErrors.notFound(target.definition().address(), target.key().name());
  }

  /// One request and its response.
  private final class Exchange {
    private final CustomResource type;
    private final RequestTarget target;
    private final Optional<StructSchema> protobuf;
    private final OutputFormat format;
    private final HandlerResults results;

    Exchange(RequestTarget ofPath) {
      OperationRequest request = ofPath.request();
      this.type =
          (CustomResource)
              ofPath.resource().subresourceType(request.subresource()).orElse(ofPath.resource());
      this.target =
          new RequestTarget(
              request, type, type.handlers(), ofPath.key(), new ObjectView.Unstored(type));
      this.protobuf = Optional.ofNullable(kind.protobuf().get(request.resource().version()));
      this.format = ComputedRendering.negotiate(request, protobuf.isPresent());
      this.results = new HandlerResults(type, ofPath.key());
    }

    <T> T call(String method, Callable<T> call) {
      return calls.call(method, target.request().deadline(), call);
    }

    CreateRequest read() {
      CreateRequest create = CreateRequest.read(target, engine.decoder()).withoutSystemFields();
      ObjectValue object = withNameOfPath(type.withDefaults(create.submitted().object()));
      ObjectMemory.reserveFor(object, ObjectValue.empty());
      return create.withObject(object);
    }

    Response create(CreateRequest create, ApiHandler handler, Creation creation) {
      boolean isDryRun = create.options().dryRun();
      if (isDryRun && !handler.supportsDryRun()) {
        throw ApiErrors.badRequest(
            "the API extension \"" + calls.extension().name() + "\" does not support dry run");
      }
      ObjectValue object = admit(create);
      ApiRequest request = new HandlerRequest(calls.extension(), target, _ -> true, isDryRun);
      return respond(201, call("create", () -> results.single(creation.create(request, object))));
    }

    private ObjectValue admit(CreateRequest create) {
      ObjectValue mutated = target.view().normalize(engine.steps().mutateUnstored(target, create));
      // Admission must not move the object from where the request was authorized.
      ObjectValue object =
          withNameOfPath(
              Metadata.inNamespace(
                  ManagedFields.withoutEntries(mutated), target.key().namespace()));
      String name = Metadata.name(object);
      List<FieldError> errors =
          new ArrayList<>(TypeMetaErrors.mismatches(object, target.view().kind()));
      NameRules.pathSegment(name)
          .forEach(
              why -> errors.add(FieldError.invalid("metadata.name", FieldError.quote(name), why)));
      errors.addAll(type.schemaErrors(object));
      if (!errors.isEmpty()) {
        throw ApiErrors.invalid(target.view().kind(), name, errors);
      }
      engine.steps().validateUnstored(target, create.options(), object);
      return object;
    }

    /// The object of a subresource has the name of its parent.
    private ObjectValue withNameOfPath(ObjectValue object) {
      String name = target.key().name();
      if (name.isEmpty()) {
        return object;
      }
      if (!Metadata.name(object).isEmpty()) {
        Metadata.checkName(object, name);
      }
      return object.withAt(Value.of(name), "metadata", "name");
    }

    ComputedRendering.Type rendered() {
      return results.rendering(protobuf);
    }

    Response respond(int code, ObjectValue object) {
      return rendering.object(target.request(), format, code, rendered(), object);
    }
  }
}
