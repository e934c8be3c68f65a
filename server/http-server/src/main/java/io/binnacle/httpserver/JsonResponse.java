package io.binnacle.httpserver;

import io.binnacle.json.Json;
import io.binnacle.kernel.exchange.Response;

/// Creates the responses of Binnacle's own endpoints from records.
public final class JsonResponse {
  private JsonResponse() {}

  public static Response.Content of(Record document) {
    return new Response.Content(200, "application/json", Json.write(document));
  }
}
