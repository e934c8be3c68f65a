package io.binnacle.rehearse;

import io.binnacle.explore.state.ObjectName;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Names objects so that equal kinds, namespaces and names are equal, however they were generated.
final class Names {
  private Names() {}

  static ObjectName of(ObjectValue object) {
    return plain(ObjectName.of(object));
  }

  static ObjectName plain(ObjectName name) {
    return of(name.group(), name.kind(), name.namespace(), name.name());
  }

  static ObjectName of(String group, String kind, String namespace, String name) {
    return new ObjectName(group, kind, namespace, name, /* isGenerated= */ false);
  }

  /// Returns the owner that manages an object.
  static Optional<ObjectName> controllerOf(ObjectValue object) {
    return object.objects("metadata", "ownerReferences").stream()
        .filter(owner -> owner.flag("controller"))
        .findFirst()
        .map(owner -> ofOwner(owner, Metadata.text(object, "namespace")));
  }

  static ObjectName ofOwner(ObjectValue reference, String namespace) {
    GroupVersionKind type =
        GroupVersionKind.of(
            reference.text("apiVersion").orElse(""), reference.text("kind").orElse(""));
    return of(type.group(), type.kind(), namespace, reference.text("name").orElse(""));
  }

  /// Returns a phrase such as `2 Pods`.
  static String pods(long count) {
    return count == 1 ? "1 Pod" : count + " Pods";
  }
}
