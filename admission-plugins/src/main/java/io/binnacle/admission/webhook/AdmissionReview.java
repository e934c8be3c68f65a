package io.binnacle.admission.webhook;

import io.binnacle.kinds.admission.ReviewRequest;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// The version and UID of an AdmissionReview that is sent to a webhook. [#toValue] creates its
/// JSON.
///
/// @param version the version of `admission.k8s.io`: `v1` or `v1beta1`
/// @param uid identifies the call; the webhook repeats it in its response
record AdmissionReview(String version, String uid) {
  private static final String KIND = "AdmissionReview";
  private static final List<String> VERSIONS = List.of("v1", "v1beta1");
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");

  /// Returns the first version in a list that the server supports; empty if there is none.
  static Optional<String> firstSupportedVersion(List<String> versions) {
    return versions.stream().filter(VERSIONS::contains).findFirst();
  }

  GroupVersionKind type() {
    return new GroupVersionKind("admission.k8s.io", version, KIND);
  }

  ObjectValue toValue(WebhookInvocation invocation) {
    AdmissionRequest original = invocation.original();
    AdmissionRequest converted = invocation.request();
    ReviewRequest request =
        new ReviewRequest(
            uid, original, converted.kind(), converted.resource(), namespace(original));
    return ObjectValue.builder()
        .put("kind", KIND)
        .put("apiVersion", type().apiVersion())
        .put("request", request.toValue(converted.object(), converted.oldObject()))
        .build();
  }

  /// Returns the namespace of the request; for a Namespace, its own name unless the server has just
  /// generated that.
  private static String namespace(AdmissionRequest request) {
    if (!request.resource().equals(NAMESPACES)) {
      return request.key().namespace();
    }
    String name = request.key().name();
    boolean isGenerated =
        request.oldObject().isEmpty()
            && request
                .object()
                .flatMap(created -> created.text("metadata", "generateName"))
                .filter(name::startsWith)
                .isPresent();
    return isGenerated ? "" : name;
  }
}
