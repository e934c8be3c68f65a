package io.binnacle.kernel.catalog;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;

/// Finds the schemas of kinds, including those that only subresources have.
public final class KindSchemas {
  private KindSchemas() {}

  /// The schema of a kind, whether of a resource or of a subresource such as Scale.
  public static StructSchema of(ResourceCatalog catalog, GroupVersionKind kind) {
    return catalog
        .ofKind(kind)
        .map(ResourceDefinition::schema)
        .orElseGet(() -> catalog.schemas().get(BuiltInSchemas.nameOf(kind)));
  }
}
