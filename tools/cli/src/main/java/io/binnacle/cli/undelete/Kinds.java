package io.binnacle.cli.undelete;

import io.binnacle.apimachinery.client.ApiPath;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.client.DiscoveredResource;
import io.binnacle.cli.client.Discovery;
import io.binnacle.cli.command.TypeAndName;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.undelete.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Resolves the names that users type, also of kinds whose CRD is deleted, and reads objects by
/// their names.
final class Kinds {
  private final UndeleteClient client;
  private final Discovery discovery;
  private final Discovery deleted;

  Kinds(UndeleteClient client, Discovery discovery) throws ClientException {
    this.client = client;
    this.discovery = discovery;
    this.deleted =
        new Discovery(client.deletedCrds().stream().map(Kinds::resourceOf).toList(), Set.of());
  }

  private static DiscoveredResource resourceOf(ObjectValue crd) {
    ObjectValue names = crd.object("spec", "names").orElse(ObjectValue.empty());
    String kind = names.text("kind").orElse("");
    String plural = names.text("plural").orElse("");
    List<String> all = new ArrayList<>(names.texts("shortNames"));
    all.addAll(
        List.of(plural, names.text("singular").orElse(plural), kind.toLowerCase(Locale.ROOT)));
    return new DiscoveredResource(
        new GroupVersionResource(crd.text("spec", "group").orElse(""), "", plural),
        kind,
        crd.hasTextAt("Namespaced", "spec", "scope"),
        /* isStored= */ true,
        all);
  }

  /// @throws ClientException if neither the server nor its history knows the type
  ObjectRef resolve(TypeAndName word, String namespace) throws ClientException {
    DiscoveredResource resource =
        discovery
            .find(word.type())
            .or(() -> deleted.find(word.type()))
            .orElseThrow(() -> unknownType(word.type()));
    return new ObjectRef(
        resource.qualifiedKind(), resource.isNamespaced() ? namespace : "", word.name());
  }

  static ClientException unknownType(String type) {
    return new ClientException(
        ("the server has no resource type \"%s\"; list them with kubectl api-resources. If its CRD was deleted before the history"
                + " begins, restore it from a backup with: binnacle undelete crd/PLURAL.GROUP")
            .formatted(type));
  }

  /// Whether a word names an object, in any namespace.
  boolean matches(TypeAndName word, ObjectRef object) {
    return word.name().equals(object.name())
        && (word.type().equalsIgnoreCase(object.plainKind())
            || discovery
                .find(word.type())
                .or(() -> deleted.find(word.type()))
                .filter(found -> object.is(found.qualifiedKind()))
                .isPresent());
  }

  /// Returns the name of the deleted CRD that an object needs.
  Optional<String> deletedCrdOf(ObjectRef object) {
    return deleted
        .ofKind(object.kind())
        .filter(_ -> !isServed(object.kind()))
        .map(resource -> resource.address().qualifiedResource());
  }

  /// Whether the kind is served, or was until the recent deletion of its CRD.
  boolean isKnown(String kind) {
    return isServed(kind) || deleted.ofKind(kind).isPresent();
  }

  boolean isServed(String kind) {
    return discovery.ofKind(kind).isPresent();
  }

  /// @param name its namespace is ignored if the kind has none
  Optional<ObjectValue> get(ObjectRef name) throws SpiException {
    Optional<DiscoveredResource> resource = discovery.ofKind(name.kind());
    if (resource.isEmpty()) {
      return Optional.empty();
    }
    ObjectKey key =
        new ObjectKey(resource.get().isNamespaced() ? name.namespace() : "", name.name());
    return client.get(ApiPath.ofObject(resource.get().address(), key, ""));
  }

  /// Returns the objects of all namespaces.
  List<ObjectValue> list(String kind) throws ClientException {
    Optional<DiscoveredResource> resource = discovery.ofKind(kind);
    return resource.isEmpty() ? List.of() : client.list(resource.get().listPath());
  }
}
