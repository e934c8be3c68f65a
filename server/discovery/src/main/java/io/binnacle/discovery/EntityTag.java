package io.binnacle.discovery;

import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import java.util.List;
import java.util.function.Supplier;

/// The hash of a document, by which clients know whether their copy is current.
record EntityTag(String hash) {
  private static final Header VARY = new Header("Vary", "Accept");

  private Header header() {
    return new Header("ETag", "\"" + hash + "\"");
  }

  /// Returns the document, or 304 Not Modified to a client that has it.
  ///
  /// @param body makes the document if it is needed
  Response.Content answer(RawRequest request, String contentType, Supplier<List<byte[]>> body) {
    List<Header> headers = List.of(header(), VARY);
    boolean unchanged = request.headers().first("if-none-match").filter(this::matches).isPresent();
    return unchanged
        ? new Response.Content(304, contentType, headers, List.of())
        : new Response.Content(200, contentType, headers, ContentBody.Chunks.repeated(body.get()));
  }

  /// Returns whether an `If-None-Match` header has this tag or `*`.
  private boolean matches(String condition) {
    for (String part : condition.split(",", -1)) {
      String tag = part.strip();
      if (tag.equals("*")
          || tag.equals(hash)
          || tag.equals(header().value())
          || tag.equals("W/" + header().value())) {
        return true;
      }
    }
    return false;
  }

  /// Redirects a client that asks for an old version of the document.
  Response redirect(String contentType, String address) {
    List<Header> headers = List.of(header(), VARY, new Header("Location", address));
    return new Response.Content(301, contentType, headers, List.of());
  }
}
