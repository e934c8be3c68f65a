package io.binnacle.controllers.hollownode.https;

import java.util.StringJoiner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Reads the request lines and headers of HTTP requests from a connection.
record RequestReader(InputStream input, List<X509Certificate> certificates) {
  /// Go's server accepts a megabyte, but requests to kubelets are short.
  private static final int MAX_HEAD_BYTES = 65_536;

  /// Reads the next request.
  ///
  /// @return empty at the end of the connection
  /// @throws IOException when the request is malformed or too long
  Optional<HttpRequest> read() throws IOException {
    int[] remaining = {MAX_HEAD_BYTES};
    Optional<String> line = readLine(remaining);
    if (line.isEmpty()) {
      return Optional.empty();
    }
    Map<String, StringJoiner> headers = new HashMap<>();
    while (true) {
      String header = readLine(remaining).orElseThrow(() -> new IOException("incomplete request"));
      if (header.isEmpty()) {
        return Optional.of(
            HttpRequest.parse(line.get(), joined(headers), certificates)
                .orElseThrow(() -> new IOException("malformed request")));
      }
      int colon = header.indexOf(':');
      if (colon < 1) {
        throw new IOException("malformed header");
      }
      headers
          .computeIfAbsent(
              header.substring(0, colon).toLowerCase(Locale.ROOT), _ -> new StringJoiner(","))
          .add(header.substring(colon + 1).strip());
    }
  }

  private static Map<String, String> joined(Map<String, StringJoiner> headers) {
    Map<String, String> joined = new HashMap<>();
    headers.forEach((name, values) -> joined.put(name, values.toString()));
    return joined;
  }

  private Optional<String> readLine(int[] remaining) throws IOException {
    StringBuilder line = new StringBuilder();
    while (true) {
      int next = input.read();
      if (next < 0) {
        return Optional.empty();
      }
      if (--remaining[0] < 0) {
        throw new IOException("the request is too long");
      }
      if (next == '\n') {
        int length = line.length();
        if (length > 0 && line.charAt(length - 1) == '\r') {
          line.setLength(length - 1);
        }
        return Optional.of(
            new String(
                line.toString().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
      }
      line.append((char) next);
    }
  }
}
