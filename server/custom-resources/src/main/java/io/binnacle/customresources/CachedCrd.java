package io.binnacle.customresources;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.kernel.catalog.StoredCrd;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.function.Supplier;

/// A CustomResourceDefinition that is kept in memory without its schemas, annotations and managed
/// fields. The whole CRD is read from the watch cache when it is needed.
final class CachedCrd implements StoredCrd {
  private static final PartialJsonReader READER_WITHOUT_SCHEMAS =
      PartialJsonReader.without(
          "spec.versions.schema", "metadata.annotations", "metadata.managedFields");

  private final ObjectValue withoutSchemas;
  private volatile Supplier<ObjectValue> source;

  /// @param source reads the stored CRD
  CachedCrd(ObjectValue withoutSchemas, Supplier<ObjectValue> source) {
    this.withoutSchemas = withoutSchemas;
    this.source = source;
  }

  static CachedCrd of(ObjectValue crd) {
    return new CachedCrd(READER_WITHOUT_SCHEMAS.read(JsonWriter.write(crd)), () -> crd);
  }

  /// Reads a stored CRD without its schemas, annotations and managed fields.
  static ObjectValue readWithoutSchemas(ObjectVersion crd) {
    return READER_WITHOUT_SCHEMAS.read(crd.stored().unsafeArray());
  }

  /// Replaces the source by a newer version with the same schemas, so that the older one can be
  /// garbage-collected.
  void replaceSource(Supplier<ObjectValue> newer) {
    source = newer;
  }

  @Override
  public ObjectValue withoutSchemas() {
    return withoutSchemas;
  }

  @Override
  public ObjectValue read() {
    return source.get();
  }
}
