package io.binnacle.kernel.operation;

import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.operation.WriteSteps.UpdateStrategy;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// The resource and the object that a request addresses.
///
/// @param request the request
/// @param resource the resource
/// @param key the object; without a name for collections, without a namespace for cluster-scoped
///   resources and for all namespaces
/// @param view how the path shows the object: as it is, or for example as a Scale
record RequestTarget(
    OperationRequest request, ServedResource resource, ObjectKey key, ObjectView view) {

  ResourceDefinition definition() {
    return resource.definition();
  }

  Strategy strategy() {
    return resource.strategy();
  }

  /// The same request for one object of the collection.
  RequestTarget withName(String name) {
    return new RequestTarget(request, resource, new ObjectKey(key.namespace(), name), view);
  }

  /// Returns the strategy for updates through the path, which depends on its subresource.
  UpdateStrategy updateStrategy() {
    return UpdateStrategies.of(strategy(), request.subresource())
        .orElseThrow(ApiErrors::resourceNotServed);
  }

  Warnings warnings() {
    return request.warnings();
  }

  AdmissionRequest admissionRequest(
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
