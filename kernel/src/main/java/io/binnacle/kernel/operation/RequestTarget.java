package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.registry.ObjectStore.RelatedWrite;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.UpdateStrategy;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// The resource and the object that a request addresses.
///
/// @param request the request
/// @param resource the resource
/// @param handlers the parts of the resource that are bound to this server
/// @param key the object; without a name for collections, without a namespace for cluster-scoped
///   resources and for all namespaces
/// @param view how the path shows the object: as it is, or for example as a Scale
public record RequestTarget(
    OperationRequest request,
    ServedResource resource,
    ResourceHandlers handlers,
    ObjectKey key,
    ObjectView view) {

  public ResourceDefinition definition() {
    return resource.definition();
  }

  public Strategy strategy() {
    return handlers.strategy();
  }

  /// The same request for one object of the collection.
  public RequestTarget withName(String name) {
    return new RequestTarget(
        request, resource, handlers, new ObjectKey(key.namespace(), name), view);
  }

  /// Returns the strategy for updates through the path, which depends on its subresource.
  public UpdateStrategy updateStrategy() {
    return UpdateStrategies.of(strategy(), request.subresource())
        .orElseThrow(ApiErrors::resourceNotServed);
  }

  /// Returns the writes that must be in the same commit as a write of the object.
  public List<RelatedWrite> relatedWrites(
      Optional<ObjectVersion> before, Optional<ObjectValue> after) {
    return handlers.relatedWrites().of(key, before, after);
  }

  public Warnings warnings() {
    return request.warnings();
  }

  public AdmissionRequest admissionRequest(
      Operation operation,
      Optional<ObjectValue> object,
      Optional<ObjectValue> old,
      ObjectValue options,
      boolean dryRun) {
    return new AdmissionRequest(
        operation,
        view.kind(),
        definition().address(),
        request.subresource(),
        key,
        request.user(),
        object,
        old,
        options,
        dryRun);
  }
}
