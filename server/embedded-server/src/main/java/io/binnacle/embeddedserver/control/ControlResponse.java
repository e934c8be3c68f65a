package io.binnacle.embeddedserver.control;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// A response of the control API.
record ControlResponse(int status, String mediaType, String body) {
  static final String JSON = "application/json";
  static final String YAML = "application/yaml";
  static final ControlResponse NO_CONTENT = new ControlResponse(204, JSON, "");

  static ControlResponse json(int status, ObjectValue body) {
    return new ControlResponse(status, JSON, body.toJson() + "\n");
  }

  static ControlResponse items(List<ObjectValue> items) {
    return json(200, ObjectValue.of("items", new ListValue(List.copyOf(items))));
  }

  static ControlResponse error(int status, String message) {
    return json(status, ObjectValue.of("message", Value.of(message)));
  }

  void writeTo(HttpServletResponse response) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    response.setStatus(status);
    response.setContentType(mediaType);
    response.setHeader("Cache-Control", "no-store");
    response.setHeader("X-Content-Type-Options", "nosniff");
    response.getOutputStream().write(bytes);
  }
}
