package io.binnacle.httpserver;

import io.javalin.Javalin;
import io.javalin.http.HandlerType;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;

/// Initializes the classes of Javalin and Jetty before an [HttpServer] needs them.
public final class HttpPreload {
  private HttpPreload() {}

  /// Makes the main parts of a server and drops them. None is started, so they have neither a
  /// thread nor a port.
  public static void run() {
    var _ = new Server(HttpServer.threadPool());
    var _ = new ServletContextHandler();
    var _ = new Http2ConnectionFactory(new HttpConfiguration());
    var _ =
        Javalin.create(
            config -> {
              HttpServer.disableJavalinFeatures(config);
              config.routes.addHttpHandler(HandlerType.GET, "*", _ -> {});
            });
  }
}
