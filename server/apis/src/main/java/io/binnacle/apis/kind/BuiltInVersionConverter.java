package io.binnacle.apis.kind;

import io.binnacle.apimachinery.apply.Shape.ObjectShape;
import io.binnacle.apimachinery.apply.VersionConverter;
import io.binnacle.kernel.catalog.FieldManagers;
import io.binnacle.kernel.strategy.KindTraits.StrategyOption;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Map;
import java.util.Optional;

/// Converts objects for server-side apply, between the versions that one API group serves of a
/// built-in resource. A resource that two groups serve, such as Events, has separate field managers
/// in each, as upstream.
final class BuiltInVersionConverter implements VersionConverter {
  private final BuiltInResource resource;
  private final Map<GroupVersionKind, BuiltInResource> byKind;
  private final ObjectShape type;

  /// @param resource the resource in the version of the request's path, which most objects have
  /// @param byKind the built-in resources by kind
  BuiltInVersionConverter(BuiltInResource resource, Map<GroupVersionKind, BuiltInResource> byKind) {
    this.resource = resource;
    this.byKind = byKind;
    this.type = type(resource);
  }

  private static ObjectShape type(BuiltInResource resource) {
    return FieldManagers.BUILT_IN_TYPES.of(resource.definition().schema());
  }

  private String pathVersion() {
    return resource.definition().kind().apiVersion();
  }

  @Override
  public Optional<TypedObject> convert(ObjectValue object, String apiVersion) {
    String actual = object.text("apiVersion").orElse(apiVersion);
    if (actual.equals(apiVersion)) {
      return apiVersion.equals(pathVersion())
          ? Optional.of(new TypedObject(object, type))
          : resourceIn(apiVersion).map(found -> new TypedObject(object, type(found)));
    }
    Optional<BuiltInResource> from = resourceIn(actual);
    Optional<BuiltInResource> to = resourceIn(apiVersion);
    return from.isEmpty() || to.isEmpty()
        ? Optional.empty()
        : Optional.of(new TypedObject(convert(object, from.get(), to.get()), type(to.get())));
  }

  @Override
  public boolean serves(ObjectValue object, String apiVersion) {
    return apiVersion.equals(pathVersion()) || resourceIn(apiVersion).isPresent();
  }

  @Override
  public boolean mayMismatch() {
    return resource.strategy().traits().has(StrategyOption.ALLOWS_ITEMS_WITHOUT_KEY);
  }

  private Optional<BuiltInResource> resourceIn(String apiVersion) {
    GroupVersionKind kind = GroupVersionKind.of(apiVersion, resource.definition().kind().kind());
    return kind.group().equals(resource.definition().kind().group())
        ? Optional.ofNullable(byKind.get(kind))
            .filter(other -> other.storageAddress().equals(resource.storageAddress()))
        : Optional.empty();
  }

  private static ObjectValue convert(ObjectValue object, BuiltInResource from, BuiltInResource to) {
    ObjectValue served = to.fromStorageVersion(from.toStorageVersion(object));
    return to.normalizeIfWellTyped(
        served.with("apiVersion", Value.of(to.definition().kind().apiVersion())));
  }
}
