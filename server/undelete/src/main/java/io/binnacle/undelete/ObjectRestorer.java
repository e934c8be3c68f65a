package io.binnacle.undelete;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.client.ApiPath;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.Restoration;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// Creates an object as it was stored, with its UID and status. The request is validated and
/// audited like any other of its user, but skips most of admission, which the object has passed
/// before. Thread-safe.
public final class ObjectRestorer {
  private final Supplier<ResourceCatalog> catalog;
  private final ObjectReader objects;
  private final BiFunction<UserInfo, RawRequest, Response> pipeline;

  /// @param path the object's path in the API; empty if its kind is not served
  /// @param metadata that of the object which now has this name; empty in a dry run, and if an
  ///   admission rule needs the object's namespace, which does not exist yet
  /// @param rejection why the object is invalid or refused
  public record Result(
      Optional<String> path, Optional<ObjectValue> metadata, Optional<String> rejection) {}

  /// @param pipeline handles a request as a user
  public ObjectRestorer(
      Supplier<ResourceCatalog> catalog,
      ObjectReader objects,
      BiFunction<UserInfo, RawRequest, Response> pipeline) {
    this.catalog = catalog;
    this.objects = objects;
    this.pipeline = pipeline;
  }

  /// Never replaces an object.
  ///
  /// @throws ApiException for a failure that may pass
  Result restore(UserInfo user, ObjectValue stored, boolean isDryRun) {
    Optional<ServedResource> served = resourceOf(stored);
    if (served.isEmpty()) {
      return new Result(Optional.empty(), Optional.empty(), Optional.empty());
    }
    GroupVersionResource resource = served.get().definition().address();
    ObjectKey key = new ObjectKey(Metadata.text(stored, "namespace"), Metadata.name(stored));
    LoopbackClient client =
        new LoopbackClient(
            objects,
            "binnacle-undelete",
            request ->
                Restoration.during(Restoration.Origin.CLIENT, () -> pipeline.apply(user, request)));
    Optional<String> path = Optional.empty();
    try {
      path = Optional.of(ApiPath.ofObject(resource, key, ""));
      Optional<ObjectValue> current = client.fetch(resource, key, "");
      if (current.isEmpty()) {
        ObjectValue object = served.get().storageConversion().toServed(stored);
        ObjectValue created =
            (isDryRun ? client.forDryRun() : client).create(resource, key.namespace(), object);
        current = Optional.of(created).filter(_ -> !isDryRun);
      }
      return new Result(
          path, current.map(ManagedFields::withoutEntries).map(Metadata::of), Optional.empty());
    } catch (ApiFailure e) {
      if (lacksNamespace(e, key)) {
        return new Result(path, Optional.empty(), Optional.empty());
      }
      if (Set.of(400, 401, 403, 413, 422).contains(e.status().code())) {
        return new Result(path, Optional.empty(), Optional.of(e.status().message()));
      }
      throw ApiErrors.unavailable(e.status().message(), 1);
    }
  }

  /// A policy reports this only in the message of its denial.
  private static boolean lacksNamespace(ApiFailure failure, ObjectKey key) {
    ApiException notFound =
        ApiErrors.notFound(GroupVersionResource.core("namespaces"), key.namespace());
    return failure.status().message().contains(notFound.status().message());
  }

  /// Prefers the stored version, which may need no conversion webhook.
  private Optional<ServedResource> resourceOf(ObjectValue stored) {
    ResourceCatalog current = catalog.get();
    GroupVersionKind type =
        GroupVersionKind.of(stored.text("apiVersion").orElse(""), stored.text("kind").orElse(""));
    return current
        .ofKind(type)
        .or(
            () ->
                current.all().stream()
                    .filter(each -> each.kind().qualifiedKind().equals(type.qualifiedKind()))
                    .findFirst())
        .filter(ResourceDefinition::isStored)
        .flatMap(definition -> current.findServed(definition.address()));
  }
}
