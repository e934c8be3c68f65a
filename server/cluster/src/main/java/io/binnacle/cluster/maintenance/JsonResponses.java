package io.binnacle.cluster.maintenance;

import io.binnacle.json.Json;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Builds the JSON responses of the maintenance paths. Unlike [Response#json], they end with a line
/// break.
final class JsonResponses {
  private static final byte[] LINE_BREAK = {'\n'};

  private JsonResponses() {}

  static Response of(Object document) {
    return new Response.Content(
        200, "application/json", List.of(), List.of(Json.write(document), LINE_BREAK));
  }

  /// A Status `Success`, for requests that return no object.
  static Response success() {
    return of(
        ObjectValue.builder()
            .put("kind", "Status")
            .put("apiVersion", "v1")
            .put("metadata", ObjectValue.empty())
            .put("status", "Success")
            .build());
  }
}
