package io.binnacle.audit;

import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// The `objectRef` of the events of a request: what its path says, completed by the object in its
/// body. Confined to the trail of the request.
final class ObjectReference {
  private final AccessRequest access;
  private String namespace;
  private String name;
  private String uid = "";
  private String resourceVersion = "";

  ObjectReference(AccessRequest access) {
    this.access = access;
    switch (access) {
      case ResourceAccess resource -> {
        namespace = resource.namespace();
        name = resource.name();
      }
      case PathAccess _ -> {
        namespace = "";
        name = "";
      }
    }
  }

  /// Takes from the sent object what the path does not say.
  void complete(ObjectValue sent) {
    namespace = orOf(namespace, sent, "namespace");
    name = orOf(name, sent, "name");
    uid = orOf(uid, sent, "uid");
    resourceVersion = orOf(resourceVersion, sent, "resourceVersion");
  }

  private static String orOf(String known, ObjectValue sent, String field) {
    return known.isEmpty() ? sent.text("metadata", field).orElse("") : known;
  }

  /// Empty for a path that is not a resource.
  Optional<ObjectValue> value() {
    if (!(access instanceof ResourceAccess resource)) {
      return Optional.empty();
    }
    ObjectValue.Builder value = ObjectValue.builder(8);
    put(value, "resource", resource.resource());
    put(value, "namespace", namespace);
    put(value, "name", name);
    put(value, "uid", uid);
    put(value, "apiGroup", resource.group());
    put(value, "apiVersion", resource.version());
    put(value, "resourceVersion", resourceVersion);
    put(value, "subresource", resource.subresource());
    return Optional.of(value.build());
  }

  private static void put(ObjectValue.Builder value, String name, String text) {
    if (!text.isEmpty()) {
      value.append(name, Value.of(text));
    }
  }
}
