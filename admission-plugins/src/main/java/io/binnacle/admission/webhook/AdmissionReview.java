package io.binnacle.admission.webhook;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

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
    return ObjectValue.builder()
        .put("kind", KIND)
        .put("apiVersion", type().apiVersion())
        .put("request", request(invocation.request(), invocation.original()))
        .build();
  }

  private ObjectValue request(AdmissionRequest request, AdmissionRequest original) {
    ObjectValue.Builder fields =
        ObjectValue.builder(18)
            .put("uid", uid)
            .put("kind", kind(request.kind()))
            .put("resource", resource(request.resource()));
    putUnlessEmpty(fields, "subResource", request.subresource());
    fields
        .put("requestKind", kind(original.kind()))
        .put("requestResource", resource(original.resource()));
    putUnlessEmpty(fields, "requestSubResource", original.subresource());
    putUnlessEmpty(fields, "name", request.key().name());
    putUnlessEmpty(fields, "namespace", namespace(original));
    return fields
        .put("operation", request.operation().name())
        .put("userInfo", user(request.user()))
        .put("object", orNull(request.object()))
        .put("oldObject", orNull(request.oldObject()))
        .put("dryRun", request.dryRun())
        .put("options", orNull(Optional.of(request.options()).filter(o -> !o.isEmpty())))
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

  private static Value orNull(Optional<ObjectValue> object) {
    return object.<Value>map(value -> value).orElse(NullValue.NULL);
  }

  private static ObjectValue kind(GroupVersionKind kind) {
    return ObjectValue.builder()
        .put("group", kind.group())
        .put("version", kind.version())
        .put("kind", kind.kind())
        .build();
  }

  private static ObjectValue resource(GroupVersionResource resource) {
    return ObjectValue.builder()
        .put("group", resource.group())
        .put("version", resource.version())
        .put("resource", resource.resource())
        .build();
  }

  private static ObjectValue user(UserInfo user) {
    ObjectValue.Builder fields = ObjectValue.builder();
    putUnlessEmpty(fields, "username", user.name());
    putUnlessEmpty(fields, "uid", user.uid());
    if (!user.groups().isEmpty()) {
      fields.put("groups", texts(user.groups()));
    }
    if (!user.extra().isEmpty()) {
      ObjectValue.Builder extra = ObjectValue.builder();
      new TreeMap<>(user.extra()).forEach((key, values) -> extra.put(key, texts(values)));
      fields.put("extra", extra.build());
    }
    return fields.build();
  }

  private static ListValue texts(List<String> texts) {
    return new ListValue(texts.stream().<Value>map(TextValue::new).toList());
  }

  private static void putUnlessEmpty(ObjectValue.Builder fields, String name, String text) {
    if (!text.isEmpty()) {
      fields.put(name, text);
    }
  }
}
