package io.binnacle.dashboard;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.httpserver.Route;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/// Serves the dashboard's page, scripts and styles from the jar. Thread-safe.
final class DashboardFiles {
  static final String ROOT = "/binnacle/ui";

  private static final Pattern FILE = Pattern.compile("[a-z-]+(/[a-z-]+){0,4}\\.(js|css)");
  private static final Pattern IMPORT_MAP =
      Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);

  /// Nothing but the dashboard's own files runs, and no text can become markup.
  private static final String POLICY_EXCEPT_SCRIPTS =
      "default-src 'none'; style-src 'self'; connect-src 'self';"
          + " img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'";

  private final Lazy<String> page =
      new Lazy<>(() -> JarResource.text(DashboardFiles.class, "ui/page.html"));
  private final Lazy<Properties> libraries = new Lazy<>(DashboardFiles::readLibraries);
  private final Lazy<List<Header>> headers = new Lazy<>(this::securityHeaders);

  /// The page's links are relative to `/binnacle/`, so that they work behind any proxy.
  List<Route> routes() {
    Response redirect =
        new Response.Content(
            307, "text/plain", List.of(new Header("Location", "../ui")), List.of());
    return List.of(
        Route.get(ROOT, _ -> content("text/html", page.get().getBytes(StandardCharsets.UTF_8))),
        Route.get(ROOT + "/", _ -> redirect),
        Route.get(ROOT + "/<file>", call -> file(call.parameter("file"))));
  }

  private Response file(String name) {
    if (!FILE.matcher(name).matches()) {
      throw ApiErrors.resourceNotServed();
    }
    String resource = libraries.get().getProperty(name, "ui/" + name);
    try (InputStream stream = DashboardFiles.class.getResourceAsStream(resource)) {
      if (stream == null) {
        throw ApiErrors.resourceNotServed();
      }
      return content(name.endsWith(".js") ? "text/javascript" : "text/css", stream.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Response content(String type, byte[] body) {
    return new Response.Content(200, type + "; charset=utf-8", headers.get(), List.of(body));
  }

  private List<Header> securityHeaders() {
    String importMap = IMPORT_MAP.matcher(page.get()).results().findFirst().orElseThrow().group(1);
    String hash = Base64.getEncoder().encodeToString(Sha256.of(importMap));
    return List.of(
        new Header(
            "Content-Security-Policy",
            POLICY_EXCEPT_SCRIPTS + "; script-src 'self' 'sha256-" + hash + "'"),
        new Header("X-Content-Type-Options", "nosniff"),
        new Header("Referrer-Policy", "same-origin"));
  }

  private static Properties readLibraries() {
    Properties paths = new Properties();
    try (InputStream stream = JarResource.open(DashboardFiles.class, "libraries.properties")) {
      paths.load(stream);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return paths;
  }
}
