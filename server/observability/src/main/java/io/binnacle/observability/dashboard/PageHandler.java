package io.binnacle.observability.dashboard;

import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.transport.http.Route;
import io.binnacle.transport.http.Router;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/// Serves the page `/binnacle/ui` with its stylesheet and its script. Thread-safe.
public final class PageHandler {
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

  private PageHandler() {}

  public static PathHandler routes() {
    Response redirect =
        new Response.Content(
            307, "text/plain", List.of(new Header("Location", "../ui")), List.of());
    return new Router(
        file(ROOT, "page.html", "text/html; charset=utf-8"),
        file(ROOT + "/page.css", "page.css", "text/css; charset=utf-8"),
        file(ROOT + "/page.js", "page.js", "text/javascript; charset=utf-8"),
        // The page's links are relative to `/binnacle/`, so that they work behind any proxy.
        Route.get(ROOT + "/", _ -> redirect));
  }

  private static Route file(String path, String name, String contentType) {
    try (InputStream stream = JarResource.open(PageHandler.class, name)) {
      byte[] content = stream.readAllBytes();
      return Route.get(
          path, _ -> new Response.Content(200, contentType, HEADERS, List.of(content)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
