package io.binnacle.server.storage;

import io.binnacle.kernel.admission.AdmissionPatchContext;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.write.AdmissionControl;
import io.binnacle.server.runtime.DormantResources;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.function.Supplier;

/// Keeps hidden API versions from webhooks and policies. Controllers write the stable version of a
/// kind even where clients have only a beta one, so such a write is admitted in the beta version.
/// The cleanup of objects whose kind is not part of the cluster's API skips admission. Thread-safe.
final class ServedVersionAdmission implements AdmissionControl {
  private final AdmissionControl next;
  private final Supplier<ResourceCatalog> catalog;

  ServedVersionAdmission(AdmissionControl next, Supplier<ResourceCatalog> catalog) {
    this.next = next;
    this.catalog = catalog;
  }

  @Override
  public Optional<ObjectValue> mutate(
      AdmissionRequest request, OperationRequest origin, AdmissionPatchContext patches) {
    Optional<Hidden> hidden = hidden(request);
    if (hidden.isEmpty()) {
      return next.mutate(request, origin, patches);
    }
    return hidden.get().beta().isEmpty()
        ? request.object()
        : next.mutate(hidden.get().inBeta(request), origin, patches).map(hidden.get()::fromBeta);
  }

  @Override
  public void validate(AdmissionRequest request, OperationRequest origin) {
    asServed(request).ifPresent(served -> next.validate(served, origin));
  }

  @Override
  public void validateRestored(AdmissionRequest request, OperationRequest origin) {
    asServed(request).ifPresent(served -> next.validateRestored(served, origin));
  }

  /// Returns empty if the request skips admission.
  private Optional<AdmissionRequest> asServed(AdmissionRequest request) {
    Optional<Hidden> hidden = hidden(request);
    return hidden.isEmpty()
        ? Optional.of(request)
        : hidden.get().beta().map(_ -> hidden.get().inBeta(request));
  }

  /// Returns empty if the request is admitted as it is, like that for a disabled stable API.
  private Optional<Hidden> hidden(AdmissionRequest request) {
    ResourceCatalog complete = catalog.get();
    Optional<ServedResource> resource = complete.findServed(request.resource());
    if (resource.isEmpty() || complete.enabled().findServed(request.resource()).isPresent()) {
      return Optional.empty();
    }
    Optional<ServedResource> beta =
        complete.enabled().equivalents(resource.get().definition()).stream()
            .filter(served -> served.definition().address().version().contains("beta"))
            .findFirst();
    return beta.isPresent() || DormantResources.isDormant(complete, request.resource())
        ? Optional.of(new Hidden(resource.get(), beta))
        : Optional.empty();
  }

  /// @param beta the version that clients prefer; empty if the resource is dormant
  private record Hidden(ServedResource stable, Optional<ServedResource> beta) {
    AdmissionRequest inBeta(AdmissionRequest request) {
      ServedResource served = beta.orElseThrow();
      return new AdmissionRequest(
          request.operation(),
          served.definition().kind(),
          served.definition().address(),
          request.subresource(),
          request.key(),
          request.user(),
          request.object().map(served.storageConversion()::toServed),
          request.oldObject().map(served.storageConversion()::toServed),
          request.options(),
          request.dryRun());
    }

    ObjectValue fromBeta(ObjectValue object) {
      return stable
          .storageConversion()
          .toServed(beta.orElseThrow().storageConversion().toStorage(object));
    }
  }
}
