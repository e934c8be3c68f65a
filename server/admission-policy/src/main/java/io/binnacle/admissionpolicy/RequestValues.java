package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.cel.library.AuthorizationLibrary;
import io.binnacle.cel.value.CelNull;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.JsonValues;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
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
      cached = JsonValues.of(toAdmissionRequest());
      request = cached;
    }
    return cached;
  }

  /// Returns the request as an `admission.k8s.io/v1 AdmissionRequest`.
  private ObjectValue toAdmissionRequest() {
    ObjectValue.Builder value =
        ObjectValue.builder(16)
            .append("uid", new TextValue(""))
            .append("kind", kind(matched.kind()))
            .append("resource", resource(resource));
    appendUnlessEmpty(value, "subResource", original.subresource());
    value
        .append("requestKind", kind(original.kind()))
        .append("requestResource", resource(original.resource()));
    appendUnlessEmpty(value, "requestSubResource", original.subresource());
    appendUnlessEmpty(value, "name", original.key().name());
    appendUnlessEmpty(value, "namespace", namespaceOf(original));
    return value
        .append("operation", new TextValue(original.operation().name()))
        .append("userInfo", user(original.user()))
        .append("object", NullValue.NULL)
        .append("oldObject", NullValue.NULL)
        .append("dryRun", Value.of(original.dryRun()))
        .append("options", original.options().isEmpty() ? NullValue.NULL : original.options())
        .build();
  }

  private static void appendUnlessEmpty(ObjectValue.Builder value, String name, String text) {
    if (!text.isEmpty()) {
      value.append(name, new TextValue(text));
    }
  }

  private static ObjectValue kind(GroupVersionKind kind) {
    return ObjectValue.builder(3)
        .append("group", new TextValue(kind.group()))
        .append("version", new TextValue(kind.version()))
        .append("kind", new TextValue(kind.kind()))
        .build();
  }

  private static ObjectValue resource(GroupVersionResource resource) {
    return ObjectValue.builder(3)
        .append("group", new TextValue(resource.group()))
        .append("version", new TextValue(resource.version()))
        .append("resource", new TextValue(resource.resource()))
        .build();
  }

  private static ObjectValue user(UserInfo user) {
    ObjectValue.Builder value = ObjectValue.builder(4);
    appendUnlessEmpty(value, "username", user.name());
    appendUnlessEmpty(value, "uid", user.uid());
    if (!user.groups().isEmpty()) {
      value.append("groups", TextLists.of(user.groups()));
    }
    if (!user.extra().isEmpty()) {
      ObjectValue.Builder extra = ObjectValue.builder(user.extra().size());
      user.extra().forEach((name, values) -> extra.append(name, TextLists.of(values)));
      value.append("extra", extra.build());
    }
    return value.build();
  }
}
