package io.binnacle.discovery;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// A version of an API group that another server serves.
///
/// @param resources its resources, as aggregated discovery lists them
/// @param isStale whether the server did not answer the last time it was asked for them
/// @param openApi3 the path of its OpenAPI 3 document with the document's hash; empty if it has
///   none
/// @param openApi2 its part of the server's OpenAPI 2 document; empty if it has none
public record RemoteVersion(
    String group,
    String version,
    ApiPriority priority,
    List<Value> resources,
    boolean isStale,
    Optional<String> openApi3,
    Optional<OpenApi2> openApi2) {
  public RemoteVersion {
    resources = List.copyOf(resources);
  }

  /// Returns the document from which this server creates the OpenAPI 3 document; empty if the other
  /// server has its own, or none at all.
  Optional<OpenApi2> openApi2ToConvert() {
    return openApi2.filter(_ -> openApi3.isEmpty());
  }

  /// The paths of a version in OpenAPI 2, with the definitions and parameters that they refer to.
  ///
  /// @param hash identifies the content
  /// @param document the members `info`, `paths`, `definitions` and `parameters`
  public record OpenApi2(String hash, ObjectValue document) {
    /// Returns a document of another server; empty if it is malformed, since the merged document
    /// would then be malformed too.
    public static Optional<OpenApi2> of(ObjectValue document) {
      try {
        new OpenApi2Protobuf()
            .encodePart(
                document.object("paths").orElse(ObjectValue.empty()),
                document.object("definitions").orElse(ObjectValue.empty()));
        return Optional.of(new OpenApi2(CachedDocument.hash(JsonWriter.write(document)), document));
      } catch (ClassCastException malformed) {
        return Optional.empty();
      }
    }
  }
}
