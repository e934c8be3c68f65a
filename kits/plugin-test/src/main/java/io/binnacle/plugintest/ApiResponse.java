package io.binnacle.plugintest;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.embedded.HttpReply;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// The server's response to a request of a [TestClient]. Immutable.
///
/// @param status the HTTP status code
/// @param text the body
/// @param warnings the warnings, as kubectl prints them after `Warning: `
public record ApiResponse(int status, String text, List<String> warnings) {
  public ApiResponse {
    warnings = List.copyOf(warnings);
  }

  static ApiResponse of(HttpReply reply) throws IOException {
    return new ApiResponse(
        reply.status(),
        new String(reply.body().readAllBytes(), StandardCharsets.UTF_8),
        reply.headers().getOrDefault("warning", List.of()).stream()
            .map(ApiResponse::warningText)
            .toList());
  }

  /// Unquotes the text of a header such as `299 - "text"`.
  private static String warningText(String header) {
    return header
        .substring(header.indexOf('"') + 1, header.lastIndexOf('"'))
        .replaceAll("\\\\(.)", "$1");
  }

  /// Returns the object that a successful request has read or written.
  ///
  /// @throws AssertionError with the server's message if the request failed
  public ObjectValue object() {
    requireSuccess();
    return parse().orElseThrow(() -> new AssertionError("the body is not an object: " + text));
  }

  /// Checks that the request succeeded.
  ///
  /// @throws AssertionError with the server's message if it failed
  public void requireSuccess() {
    if (status / 100 != 2) {
      throw new AssertionError("the request failed with status " + status + ": " + message());
    }
  }

  /// Returns why the request failed: the message of the Status, or else the whole body.
  ///
  /// @throws AssertionError if the request succeeded
  public String message() {
    if (status / 100 == 2) {
      throw new AssertionError("the request succeeded with status " + status);
    }
    return parse().flatMap(body -> body.text("message")).orElse(text);
  }

  private Optional<ObjectValue> parse() {
    try {
      return JsonReader.read(text.getBytes(StandardCharsets.UTF_8)) instanceof ObjectValue object
          ? Optional.of(object)
          : Optional.empty();
    } catch (MalformedException notJson) {
      return Optional.empty();
    }
  }
}
