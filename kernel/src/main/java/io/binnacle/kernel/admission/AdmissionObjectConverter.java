package io.binnacle.kernel.admission;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.patch.JsonPatch;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.NormalizedObject;
import io.binnacle.apimachinery.schema.NumberNormalizer;
import io.binnacle.apimachinery.schema.ObjectNormalizer;
import io.binnacle.apimachinery.schema.OmittedEmptyFields;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.schema.TypeMetaErrors;
import io.binnacle.kernel.catalog.KindSchemas;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.SubresourceDefinition;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ScopedResource;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Converts, patches and decodes the objects of requests for admission plugins, and finds their
/// Namespaces. Thread-safe.
public final class AdmissionObjectConverter {
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");

  private final Supplier<ResourceCatalog> catalog;
  private final ObjectLookup newest;
  private final ObjectLookup cached;
  private final Function<GroupVersionKind, Optional<ScopedResource>> aggregated;

  /// Reads an object, as [io.binnacle.spi.ObjectReader#get] does.
  @FunctionalInterface
  public interface ObjectLookup {
    Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) throws SpiException;
  }

  /// Creates a converter for a server without aggregated APIs.
  public AdmissionObjectConverter(
      Supplier<ResourceCatalog> catalog, ObjectLookup newest, ObjectLookup cached) {
    this(catalog, newest, cached, _ -> Optional.empty());
  }

  /// @param catalog the current resources
  /// @param newest reads the newest Namespace
  /// @param cached reads a Namespace as this server knows it
  /// @param aggregated finds the resource of a kind that another server serves
  public AdmissionObjectConverter(
      Supplier<ResourceCatalog> catalog,
      ObjectLookup newest,
      ObjectLookup cached,
      Function<GroupVersionKind, Optional<ScopedResource>> aggregated) {
    this.aggregated = aggregated;
    this.catalog = catalog;
    this.newest = newest;
    this.cached = cached;
  }

  /// Returns the current resources.
  ResourceCatalog resources() {
    return catalog.get();
  }

  Optional<ScopedResource> findResource(GroupVersionKind kind) {
    return resources()
        .enabled()
        .ofKind(kind)
        .map(found -> new ScopedResource(found.address(), found.namespaced()))
        .or(() -> aggregated.apply(kind));
  }

  /// Returns the Namespace of the request's object; empty for cluster-scoped objects.
  Optional<ObjectValue> namespace(AdmissionRequest request) throws SpiException {
    String name = request.key().namespace();
    if (name.isEmpty() || request.resource().equals(NAMESPACES)) {
      return Optional.empty();
    }
    // The plugin `namespace-lifecycle` has read the newest Namespace for each creation before, so
    // that the cache has it. To ask the store again would cost a round trip to other members.
    ObjectLookup namespaces = request.operation() == Operation.CREATE ? cached : newest;
    Optional<ObjectValue> found = namespaces.get(NAMESPACES, new ObjectKey("", name));
    if (found.isEmpty()) {
      throw new SpiException(
          ErrorKind.CALLER, "NOT_FOUND", "namespaces \"" + name + "\" not found");
    }
    return found;
  }

  /// Returns the other versions and groups in which a resource or subresource is served.
  List<EquivalentResource> equivalents(GroupVersionResource resource, String subresource) {
    ResourceCatalog served = catalog.get();
    Optional<ServedResource> requested = served.findServed(resource);
    if (requested.isEmpty()) {
      return List.of();
    }
    List<EquivalentResource> equivalents = new ArrayList<>();
    for (ServedResource other : served.equivalents(requested.get().definition())) {
      ResourceDefinition definition = other.definition();
      if (!definition.address().equals(resource)
          && served.enabled().findServed(definition.address()).isPresent()) {
        kind(definition, subresource)
            .ifPresent(kind -> equivalents.add(new EquivalentResource(definition.address(), kind)));
      }
    }
    return equivalents;
  }

  private static Optional<GroupVersionKind> kind(
      ResourceDefinition definition, String subresource) {
    return subresource.isEmpty()
        ? Optional.of(definition.kind())
        : definition.subresource(subresource).map(SubresourceDefinition::kind);
  }

  /// Returns the request as if it had been made to an equivalent resource.
  AdmissionRequest convert(AdmissionRequest request, EquivalentResource target)
      throws SpiException {
    if (target.resource().equals(request.resource())) {
      return request;
    }
    // Objects of other kinds, such as a Scale, are the same for all versions of the resource.
    boolean converts = !target.kind().equals(request.kind());
    Optional<ObjectValue> object = request.object();
    Optional<ObjectValue> oldObject = request.oldObject();
    if (converts) {
      ServedResource from = served(request.resource());
      ServedResource to = served(target.resource());
      UnaryOperator<ObjectValue> conversion =
          from.subresourceType(request.subresource()).isPresent()
              ? value -> withOtherType(value, target.kind())
              : value -> convert(value, from, to);
      try {
        object = object.map(conversion);
        oldObject = oldObject.map(conversion);
      } catch (ApiException e) {
        throw new SpiException(
            ErrorKind.UNAVAILABLE, "CONVERSION_FAILED", String.valueOf(e.getMessage()), e);
      }
    }
    return new AdmissionRequest(
        request.operation(),
        target.kind(),
        target.resource(),
        request.subresource(),
        request.key(),
        request.user(),
        object,
        oldObject,
        request.options(),
        request.dryRun(),
        request.context());
  }

  private ServedResource served(GroupVersionResource resource) throws SpiException {
    return catalog
        .get()
        .findServed(resource)
        .orElseThrow(
            () ->
                new SpiException(
                    ErrorKind.CALLER,
                    "NOT_FOUND",
                    "the resource "
                        + resource.qualifiedResource()
                        + " is no longer served in version "
                        + resource.version()));
  }

  private static ObjectValue convert(ObjectValue object, ServedResource from, ServedResource to) {
    return withOtherType(
        to.storageConversion().toServed(from.storageConversion().toStorage(object)),
        to.definition().kind());
  }

  private static ObjectValue withOtherType(ObjectValue object, GroupVersionKind kind) {
    return object
        .with("apiVersion", Value.of(kind.apiVersion()))
        .with("kind", Value.of(kind.kind()));
  }

  /// Applies a JSON patch to the object of a request and decodes the result.
  ///
  /// @param beforeDefaults gets the decoded object before its defaults are set
  AdmissionRequest patch(
      AdmissionRequest request,
      byte[] patch,
      AdmissionPatchContext scope,
      Consumer<ObjectValue> beforeDefaults)
      throws SpiException {
    JsonPatch operations;
    try {
      operations = JsonPatch.ofUnvalidated(JsonReader.read(patch));
    } catch (MalformedException | ApiException e) {
      throw failure("MALFORMED_PATCH", e);
    }
    if (operations.operations().isEmpty()) {
      return request;
    }
    ObjectValue object =
        request
            .object()
            .orElseThrow(
                () ->
                    new SpiException(
                        ErrorKind.CALLER, "PATCH_FAILED", "the request has no object to patch"));
    Value patched;
    try {
      // The patch is for the object's JSON, in which a whole float looks like an integer.
      patched = operations.apply((ObjectValue) NumberNormalizer.normalizeKeepingText(object));
    } catch (ApiException e) {
      throw failure("PATCH_FAILED", e.getCause() == null ? e : e.getCause());
    }
    if (!(patched instanceof ObjectValue document)) {
      throw new SpiException(ErrorKind.CALLER, "PATCH_FAILED", TypeMetaErrors.notAnObject(patched));
    }
    return request.withObject(decodePatched(request, document, scope, beforeDefaults));
  }

  private ObjectValue decodePatched(
      AdmissionRequest request,
      ObjectValue patched,
      AdmissionPatchContext scope,
      Consumer<ObjectValue> beforeDefaults)
      throws SpiException {
    ObjectValue document =
        new PatchedTypeCheck(catalog.get().enabled(), request.kind()).checkAndRestore(patched);
    try {
      return decode(request, document, scope, beforeDefaults).object();
    } catch (IllTypedException e) {
      throw failure("PATCH_FAILED", e);
    }
  }

  /// Decodes an object that a plugin made for a request: drops the fields that its Go type does not
  /// have, and sets defaults.
  ///
  /// @return the object and the dropped fields
  NormalizedObject decode(
      AdmissionRequest request,
      ObjectValue document,
      AdmissionPatchContext scope,
      Consumer<ObjectValue> beforeDefaults)
      throws IllTypedException {
    ResourceCatalog served = catalog.get();
    Optional<ServedResource> resource = resourceOfObject(served, request);
    if (resource.isEmpty()) {
      StructSchema type = KindSchemas.of(served, request.kind());
      NormalizedObject decoded = ObjectNormalizer.normalize(document, type);
      ObjectValue complete =
          served
              .findServed(request.resource())
              .map(parent -> parent.withDefaults(type, decoded.object()))
              .orElse(decoded.object());
      return new NormalizedObject(withType(complete, request.kind()), decoded.unknownFields());
    }
    NormalizedObject decoded = resource.get().decodeWithoutPruning(document, ObjectValue.empty());
    beforeDefaults.accept(decoded.object());
    OmittedEmptyFields emptyFields = resource.get().omittedEmptyFields(document, decoded.object());
    scope.onDecoded().accept(decoded.object(), emptyFields);
    ObjectValue timed = resource.get().strategy().withTimeDefaults(decoded.object(), scope.now());
    return new NormalizedObject(
        resource.get().normalize(resource.get().withDefaults(emptyFields.restoreIn(timed))),
        resource.get().goType().isEmpty() ? List.of() : decoded.unknownFields());
  }

  /// The schemas of options, such as PodExecOptions, lack the two fields.
  private static ObjectValue withType(ObjectValue object, GroupVersionKind kind) {
    return ObjectValue.builder()
        .put("kind", kind.kind())
        .put("apiVersion", kind.apiVersion())
        .putAll(object)
        .build();
  }

  /// Normalizes the object that a plugin returns like one that a client sends. Upstream converts it
  /// to the internal version at this point, so later plugins and validation see only one form.
  ///
  /// @throws ApiException if upstream could not convert the object
  ObjectValue normalize(AdmissionRequest request, ObjectValue mutated, Consumer<String> warnings) {
    Optional<Strategy> strategy =
        resourceOfObject(catalog.get(), request).map(ServedResource::strategy);
    if (strategy.isEmpty()) {
      return mutated;
    }
    Optional<String> error = strategy.get().conversionError(mutated);
    if (error.isPresent()) {
      throw ApiErrors.withoutReason(error.get());
    }
    ObjectValue before = request.object().orElse(ObjectValue.empty());
    return strategy.get().normalize(strategy.get().afterMutation(mutated, before, warnings));
  }

  /// Returns the resource of a request; empty if its object has another Go type, such as Scale.
  private static Optional<ServedResource> resourceOfObject(
      ResourceCatalog served, AdmissionRequest request) {
    return served
        .findServed(request.resource())
        .map(found -> found.subresourceType(request.subresource()).orElse(found))
        .filter(found -> found.definition().kind().equals(request.kind()));
  }

  private static SpiException failure(String code, Throwable cause) {
    return new SpiException(ErrorKind.CALLER, code, String.valueOf(cause.getMessage()), cause);
  }
}
