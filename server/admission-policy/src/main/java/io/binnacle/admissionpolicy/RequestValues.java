package io.binnacle.admissionpolicy;

import io.binnacle.cel.library.AuthorizationLibrary;
import io.binnacle.cel.value.CelNull;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.JsonValues;
import io.binnacle.kinds.admission.ReviewRequest;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The values of the CEL variables `request`, `object`, `oldObject` and `authorizer` for a request.
/// Confined to the thread of the request.
final class RequestValues {
  private final AdmissionRequest original;
  private final AdmissionRequest matched;
  private final GroupVersionResource resource;
  private @Nullable CelValue request;

  /// @param original the request as the client made it
  /// @param matched the request in the version for which the expressions are written
  /// @param resource the value of `request.resource`
  RequestValues(
      AdmissionRequest original, AdmissionRequest matched, GroupVersionResource resource) {
    this.original = original;
    this.matched = matched;
    this.resource = resource;
  }

  CelValue object() {
    return valueOf(matched.object());
  }

  CelValue oldObject() {
    return valueOf(matched.oldObject());
  }

  /// Returns the value for an object; null if there is none.
  static CelValue valueOf(Optional<ObjectValue> object) {
    return object.isEmpty() ? CelNull.NULL : JsonValues.of(object.get());
  }

  CelValue authorizer(Authorizer authorizer) {
    return AuthorizationLibrary.authorizer(original.user(), authorizer);
  }

  /// Returns a check of permissions for the resource and the object of the request.
  CelValue requestResource(Authorizer authorizer) {
    return AuthorizationLibrary.resourceCheck(
        new AccessRequest.ResourceAccess(
            original.user(),
            "",
            original.resource().group(),
            "*",
            original.resource().resource(),
            original.subresource(),
            namespaceOf(original),
            original.key().name()),
        authorizer);
  }

  /// Returns the namespace of a request as kube-apiserver sees it: a request for a Namespace has
  /// that namespace.
  static String namespaceOf(AdmissionRequest request) {
    boolean isNamespace =
        request.resource().resource().equals("namespaces") && request.resource().group().isEmpty();
    return isNamespace ? request.key().name() : request.key().namespace();
  }

  CelValue request() {
    CelValue cached = request;
    if (cached == null) {
      ReviewRequest review =
          new ReviewRequest(
              /* uid= */ "", original, matched.kind(), resource, namespaceOf(original));
      cached = JsonValues.of(review.toValue(Optional.empty(), Optional.empty()));
      request = cached;
    }
    return cached;
  }
}
