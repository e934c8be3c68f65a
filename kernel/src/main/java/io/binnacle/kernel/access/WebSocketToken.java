package io.binnacle.kernel.access;

import io.binnacle.kernel.exchange.RawRequest;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/// The bearer token that a browser sends as a WebSocket subprotocol, because it cannot set the
/// `Authorization` header. Rules and messages are those of apiserver's `ProtocolAuthenticator`.
sealed interface WebSocketToken {
  String PREFIX = "base64url.bearer.authorization.k8s.io.";

  record Absent() implements WebSocketToken {}

  record Present(String token) implements WebSocketToken {
    /// Omits the token, so that it does not reach a log.
    @Override
    public String toString() {
      return "WebSocketToken";
    }
  }

  /// @param reason for the log
  record Invalid(String reason) implements WebSocketToken {}

  static WebSocketToken of(RawRequest request) {
    if (!request.headers().first("upgrade").orElse("").equalsIgnoreCase("websocket")
        || !request.headers().requestUpgrade()) {
      return new Absent();
    }
    List<String> protocols =
        request.headers().all("sec-websocket-protocol").stream()
            .flatMap(header -> Arrays.stream(header.split(",", -1)))
            .map(String::strip)
            .toList();
    List<String> tokens = protocols.stream().filter(name -> name.startsWith(PREFIX)).toList();
    if (tokens.size() > 1) {
      return new Invalid("multiple base64.bearer.authorization tokens specified");
    }
    String encoded = tokens.isEmpty() ? "" : tokens.getFirst().substring(PREFIX.length());
    if (encoded.isEmpty()) {
      return new Absent();
    }
    // The response has to name a subprotocol, and that must not be the token.
    return protocols.size() == 1 ? new Invalid("missing additional subprotocol") : decode(encoded);
  }

  private static WebSocketToken decode(String encoded) {
    Invalid badEncoding = new Invalid("invalid base64.bearer.authorization token encoding");
    if (encoded.endsWith("=")) {
      return badEncoding;
    }
    try {
      ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(encoded));
      return new Present(StandardCharsets.UTF_8.newDecoder().decode(bytes).toString());
    } catch (IllegalArgumentException notBase64) {
      return badEncoding;
    } catch (CharacterCodingException notUtf8) {
      return new Invalid("invalid base64.bearer.authorization token");
    }
  }
}
