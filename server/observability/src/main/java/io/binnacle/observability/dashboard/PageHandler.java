package io.binnacle.observability.dashboard;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Serves the page `/binnacle/ui` with its stylesheet and its script. Thread-safe.
public final class PageHandler implements PathHandler {
  private static final String ROOT = "/binnacle/ui";

  /// Nothing but the page's own files runs, whatever the names of objects contain.
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:;"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private static final List<Header> HEADERS =
      List.of(
          new Header("Content-Security-Policy", CONTENT_SECURITY_POLICY),
          new Header("X-Content-Type-Options", "nosniff"),
          new Header("Referrer-Policy", "no-referrer"));

  private final Map<String, Response> files =
      Map.of(
          ROOT,
          file("page.html", "text/html; charset=utf-8"),
          ROOT + "/page.css",
          file("page.css", "text/css; charset=utf-8"),
          ROOT + "/page.js",
          file("page.js", "text/javascript; charset=utf-8"),
          // The page's links are relative to `/binnacle/`, so that they work behind any proxy.
          ROOT + "/",
          new Response.Content(
              307, "text/plain", List.of(new Header("Location", "../ui")), List.of()));

  private static Response file(String name, String contentType) {
    try (InputStream stream = JarResource.open(PageHandler.class, name)) {
      byte[] content = stream.readAllBytes();
      return new Response.Content(200, contentType, HEADERS, List.of(content));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Optional<Response> answer(RawRequest request) {
    Optional<Response> file = Optional.ofNullable(files.get(request.path()));
    if (file.isPresent() && !request.method().equals("GET")) {
      throw ApiErrors.methodNotAllowed();
    }
    return file;
  }
}
