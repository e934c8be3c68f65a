package io.binnacle.undelete;

import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;

/// Names an object in any of its API versions.
///
/// @param kind with its group, such as `Deployment.apps`
/// @param namespace empty for a cluster-scoped object
public record ObjectRef(String kind, String namespace, String name) {
  public static final String NAMESPACE = "Namespace";
  public static final String CRD = "CustomResourceDefinition.apiextensions.k8s.io";

  public static ObjectRef of(ObjectValue object) {
    return new ObjectRef(kindOf(object), Metadata.text(object, "namespace"), Metadata.name(object));
  }

  /// Returns the kind of an object, or that of the owner in a reference.
  public static String kindOf(ObjectValue typed) {
    return GroupVersionKind.of(typed.text("apiVersion").orElse(""), typed.text("kind").orElse(""))
        .qualifiedKind();
  }

  public boolean is(String otherKind) {
    return kind.equals(otherKind);
  }

  /// Whether the object with this storage key is deleted with this one, whoever owns it.
  boolean contains(String key, String itsNamespace) {
    if (is(NAMESPACE)) {
      return itsNamespace.equals(name);
    }
    int dot = name.indexOf('.');
    return is(CRD)
        && dot > 0
        && key.startsWith(
            StorageKeys.ROOT + name.substring(dot + 1) + "/" + name.substring(0, dot) + "/");
  }

  /// Returns the kind without its group.
  public String plainKind() {
    return kind.split("\\.", 2)[0];
  }

  @Override
  public String toString() {
    return plainKind() + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
  }
}
