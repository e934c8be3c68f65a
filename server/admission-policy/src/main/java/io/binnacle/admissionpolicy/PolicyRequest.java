package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.admission.KernelAdmissionContext;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A request for which policies are evaluated. Caches what several policies need. Confined to the
/// thread of the request.
final class PolicyRequest {
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");

  private final AdmissionRequest request;
  private final KernelAdmissionContext context;
  private final Map<EquivalentResource, AdmissionRequest> conversions = new HashMap<>();
  private @Nullable List<EquivalentResource> equivalents;

  PolicyRequest(AdmissionRequest request, KernelAdmissionContext context) {
    this.request = request;
    this.context = context;
  }

  AdmissionRequest request() {
    return request;
  }

  KernelAdmissionContext context() {
    return context;
  }

  /// Returns the other versions and groups in which the resource is served.
  List<EquivalentResource> equivalents() {
    if (equivalents == null) {
      equivalents = context.equivalentResources();
    }
    return equivalents;
  }

  /// Returns the request as if it had been made to an equivalent resource.
  AdmissionRequest convertTo(EquivalentResource resource) throws SpiException {
    AdmissionRequest cached = conversions.get(resource);
    if (cached == null) {
      cached = context.convert(request, resource);
      conversions.put(resource, cached);
    }
    return cached;
  }

  /// Returns the Namespace of the object; empty for cluster-scoped objects and for Namespaces.
  ///
  /// @throws SpiException when it cannot be read; if it does not exist, the client gets a 404
  Optional<ObjectValue> namespace() throws SpiException {
    try {
      return context.namespace();
    } catch (SpiException failure) {
      if (failure.kind() != ErrorKind.CALLER) {
        throw failure;
      }
      throw new SpiException(
          failure.kind(),
          failure.code(),
          String.valueOf(failure.getMessage()),
          ApiErrors.notFound(NAMESPACES, request.key().namespace()));
    }
  }

  /// Returns whether the object is a Namespace.
  boolean isForNamespace() {
    return request.resource().equals(NAMESPACES);
  }

  /// Returns the Namespace that is created, changed or deleted: its new state if there is one. For
  /// requests to subresources, which cannot change its labels, the old state.
  Optional<ObjectValue> requestedNamespace() {
    return request.subresource().isEmpty()
        ? request.object().or(request::oldObject)
        : request.oldObject();
  }

  /// Formats a kind as Go prints a `schema.GroupVersionKind`: `/v1, Kind=Pod`.
  static String describe(GroupVersionKind kind) {
    return kind.group() + "/" + kind.version() + ", Kind=" + kind.kind();
  }

  /// Returns a 403 with kube-apiserver's message.
  Status forbidden(String why) {
    return ApiErrors.forbidden(request.resource(), name(), why).status();
  }

  private String name() {
    String name = request.key().name();
    return name.isEmpty()
        ? request.object().flatMap(PolicyRequest::futureName).orElse("Unknown")
        : name;
  }

  private static Optional<String> futureName(ObjectValue object) {
    return object
        .text("metadata", "name")
        .filter(name -> !name.isEmpty())
        .or(() -> object.text("metadata", "generateName").filter(prefix -> !prefix.isEmpty()));
  }

  /// Returns the details of [#forbidden] with a cause for each message.
  Status.Details details(List<String> messages) {
    GroupVersionResource resource = request.resource();
    List<Status.Cause> causes =
        messages.stream().map(message -> new Status.Cause("", message, "")).toList();
    return new Status.Details(name(), resource.group(), resource.resource(), "", causes, 0);
  }
}
