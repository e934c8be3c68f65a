package io.binnacle.kernel.catalog;

import io.binnacle.apimachinery.apply.Shape.ObjectShape;
import io.binnacle.apimachinery.apply.VersionConverter;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Converts objects for server-side apply, of a type with a single version such as Scale.
///
/// @param apiVersion the only version of the type
/// @param type the definition of the type for server-side apply
record SingleVersionConverter(String apiVersion, ObjectShape type) implements VersionConverter {
  @Override
  public Optional<TypedObject> convert(ObjectValue object, String version) {
    return version.equals(apiVersion)
        ? Optional.of(new TypedObject(object, type))
        : Optional.empty();
  }

  @Override
  public boolean serves(ObjectValue object, String version) {
    return version.equals(apiVersion);
  }
}
