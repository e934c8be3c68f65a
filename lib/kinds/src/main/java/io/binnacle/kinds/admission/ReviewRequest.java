package io.binnacle.kinds.admission;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.TreeMap;

/// The `request` of an AdmissionReview, which webhooks receive and CEL expressions read.
///
/// @param original the request as the client made it
/// @param kind the kind to which the objects were converted
/// @param resource the resource that a rule has matched
/// @param namespace may be the object's own name if it is a Namespace
public record ReviewRequest(
    String uid,
    AdmissionRequest original,
    GroupVersionKind kind,
    GroupVersionResource resource,
    String namespace) {

  public ObjectValue toValue(Optional<ObjectValue> object, Optional<ObjectValue> oldObject) {
    ObjectValue.Builder fields =
        ObjectValue.builder(18)
            .put("uid", uid)
            .put("kind", valueOf(kind))
            .put("resource", valueOf(resource));
    putUnlessEmpty(fields, "subResource", original.subresource());
    fields
        .put("requestKind", valueOf(original.kind()))
        .put("requestResource", valueOf(original.resource()));
    putUnlessEmpty(fields, "requestSubResource", original.subresource());
    putUnlessEmpty(fields, "name", original.key().name());
    putUnlessEmpty(fields, "namespace", namespace);
    return fields
        .put("operation", original.operation().name())
        .put("userInfo", valueOf(original.user()))
        .put("object", object.isEmpty() ? NullValue.NULL : object.get())
        .put("oldObject", oldObject.isEmpty() ? NullValue.NULL : oldObject.get())
        .put("dryRun", original.dryRun())
        .put("options", original.options().isEmpty() ? NullValue.NULL : original.options())
        .build();
  }

  private static ObjectValue valueOf(GroupVersionKind kind) {
    return ObjectValue.builder()
        .put("group", kind.group())
        .put("version", kind.version())
        .put("kind", kind.kind())
        .build();
  }

  private static ObjectValue valueOf(GroupVersionResource resource) {
    return ObjectValue.builder()
        .put("group", resource.group())
        .put("version", resource.version())
        .put("resource", resource.resource())
        .build();
  }

  private static ObjectValue valueOf(UserInfo user) {
    ObjectValue.Builder fields = ObjectValue.builder();
    putUnlessEmpty(fields, "username", user.name());
    putUnlessEmpty(fields, "uid", user.uid());
    if (!user.groups().isEmpty()) {
      fields.put("groups", TextLists.of(user.groups()));
    }
    if (!user.extra().isEmpty()) {
      ObjectValue.Builder extra = ObjectValue.builder();
      new TreeMap<>(user.extra()).forEach((key, values) -> extra.append(key, TextLists.of(values)));
      fields.put("extra", extra.build());
    }
    return fields.build();
  }

  private static void putUnlessEmpty(ObjectValue.Builder fields, String name, String text) {
    if (!text.isEmpty()) {
      fields.put(name, text);
    }
  }
}
