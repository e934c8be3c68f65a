package io.binnacle.discovery;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.discovery.OpenApi2Encoding.Part;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;

/// The encoded OpenAPI documents of the built-in resources, which take several megabytes. They are
/// created on first use, once for all servers of the process that have the same API. Thread-safe.
final class BuiltInOpenApi {
  private static final BoundedCache<ResourceCatalog, BuiltInOpenApi> SHARED =
      BoundedCache.whileReferenced();

  private final OpenApiDocuments documents;
  private final SortedSet<String> names;
  private final Map<String, byte[]> openApi3 = new ConcurrentHashMap<>();
  private final Map<OpenApi2Encoding, OpenApi2> openApi2 = new ConcurrentHashMap<>();

  /// The OpenAPI 2 document.
  ///
  /// @param otherMembers its members other than `paths` and `definitions`
  /// @param part its `paths` and `definitions`, encoded
  record OpenApi2(ObjectValue otherMembers, Part part, Set<String> definitionNames) {}

  private BuiltInOpenApi(ResourceCatalog builtIn) {
    this.documents = new OpenApiDocuments(builtIn);
    this.names = Collections.unmodifiableSortedSet(documents.names());
  }

  /// @param builtIn the catalog of the built-in resources
  static BuiltInOpenApi of(ResourceCatalog builtIn) {
    return SHARED.getWithoutWaiting(builtIn, () -> new BuiltInOpenApi(builtIn));
  }

  /// See [OpenApiDocuments#names].
  SortedSet<String> names() {
    return names;
  }

  /// Returns an OpenAPI 3 document in JSON.
  byte[] openApi3(String name) {
    return openApi3.computeIfAbsent(name, _ -> JsonWriter.write(documents.openApi3(name)));
  }

  OpenApi2 openApi2(OpenApi2Encoding encoding) {
    return openApi2.computeIfAbsent(encoding, this::encode);
  }

  private OpenApi2 encode(OpenApi2Encoding encoding) {
    ObjectValue document = documents.openApi2();
    return new OpenApi2(
        document.without("paths").without("definitions"),
        encoding.encodePart(
            document.object("paths").orElseThrow(), document.object("definitions").orElseThrow()),
        HashTables.setOf(document.object("definitions").orElseThrow().names()));
  }
}
