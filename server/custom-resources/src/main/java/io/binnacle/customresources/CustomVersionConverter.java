package io.binnacle.customresources;

import io.binnacle.apimachinery.apply.BuiltInShapes;
import io.binnacle.apimachinery.apply.Shape.ObjectShape;
import io.binnacle.apimachinery.apply.VersionConverter;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Converts objects between the versions of a CustomResourceDefinition for field managers.
/// Thread-safe.
final class CustomVersionConverter implements VersionConverter {
  private static final BuiltInShapes BUILT_IN_TYPES = new BuiltInShapes();

  private final CrdVersions versions;
  private final Map<String, ObjectShape> types = new ConcurrentHashMap<>();

  CustomVersionConverter(CrdVersions versions) {
    this.versions = versions;
  }

  @Override
  public Optional<TypedObject> convert(ObjectValue object, String apiVersion) {
    if (!versions.has(apiVersion)) {
      return Optional.empty();
    }
    ObjectValue converted =
        object.text("apiVersion").orElse(apiVersion).equals(apiVersion)
            ? object
            : versions.convert(List.of(object), apiVersion).getFirst();
    return Optional.of(new TypedObject(converted, type(apiVersion)));
  }

  private ObjectShape type(String apiVersion) {
    return types.computeIfAbsent(
        apiVersion, version -> versions.schemaOf(version).shape(BUILT_IN_TYPES));
  }

  @Override
  public boolean serves(ObjectValue object, String apiVersion) {
    return versions.has(apiVersion);
  }

  @Override
  public boolean mayMismatch() {
    return true;
  }

  @Override
  public Optional<String> managerVersionError(String apiVersion) {
    return versions.has(apiVersion)
        ? Optional.empty()
        : Optional.of("request to convert CR to an invalid group/version: " + apiVersion);
  }
}
