package io.binnacle.aggregation;

import io.binnacle.discovery.RemoteVersion.OpenApi2;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// The discovery and OpenAPI documents of one version of an aggregated API.
///
/// @param resources its resources, as aggregated discovery lists them
/// @param isStale whether the server did not answer the last request for them
/// @param openApi3 the path of the OpenAPI 3 document with its hash
/// @param openApi2 the version's part of the OpenAPI 2 document
record ApiDocuments(
    List<Value> resources,
    boolean isStale,
    Optional<String> openApi3,
    Optional<OpenApi2> openApi2) {
  /// The documents of a server that has not answered yet.
  static final ApiDocuments UNKNOWN =
      new ApiDocuments(List.of(), /* isStale= */ true, Optional.empty(), Optional.empty());

  ApiDocuments {
    resources = List.copyOf(resources);
  }

  /// Returns the documents to use when the server does not answer: like upstream, without
  /// resources, but with the last OpenAPI documents.
  ApiDocuments asStale() {
    return new ApiDocuments(List.of(), /* isStale= */ true, openApi3, openApi2);
  }
}
