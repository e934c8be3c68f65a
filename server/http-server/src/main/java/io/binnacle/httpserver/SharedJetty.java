package io.binnacle.httpserver;

import static org.eclipse.jetty.ee10.servlet.ServletContextRequest.getServletContextRequest;

import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.HandlerType;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.LowResourceMonitor;
import org.eclipse.jetty.server.Server;
import org.jspecify.annotations.Nullable;

/// The Javalin application, selectors, scheduler and buffer pool that all [HttpServer]s of the
/// process use. It runs from the start of the first server until the last one has stopped, and
/// passes each request to the [PortConnector] that accepted its connection. Thread-safe.
final class SharedJetty {
  private static final String CONNECT = "CONNECT";

  private static final List<HandlerType> METHODS =
      List.of(
          HandlerType.GET,
          HandlerType.POST,
          HandlerType.PUT,
          HandlerType.PATCH,
          HandlerType.DELETE,
          HandlerType.HEAD,
          HandlerType.OPTIONS,
          HandlerType.TRACE);

  /// Guarded by the class.
  private static @Nullable SharedJetty running;

  private final Javalin javalin = Javalin.create(SharedJetty::configure);

  /// Guarded by the class.
  private int users;

  private SharedJetty() {}

  /// Returns the running instance, and starts one if necessary. Each call needs one [#release].
  static synchronized SharedJetty acquire() {
    if (running == null) {
      running = CompletableFuture.supplyAsync(SharedJetty::start, SharedJetty::runDetached).join();
    }
    running.users++;
    return running;
  }

  void release() {
    synchronized (SharedJetty.class) {
      if (--users == 0) {
        running = null;
        CompletableFuture.runAsync(javalin::stop, SharedJetty::runDetached).join();
      }
    }
  }

  Server server() {
    return javalin.jettyServer().server();
  }

  SharedSelectors selectors() {
    return server().getBean(SharedSelectors.class);
  }

  /// Runs a task apart from the calling server: the shared threads must not inherit its log, and
  /// its interrupt must not leave Jetty half started or half stopped.
  private static void runDetached(Runnable task) {
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("http-shared")
            .inheritInheritableThreadLocals(false)
            .unstarted(task);
    thread.setContextClassLoader(SharedJetty.class.getClassLoader());
    thread.start();
  }

  private static SharedJetty start() {
    SharedJetty jetty = new SharedJetty();
    jetty.javalin.start();
    // Creates the scheduler's thread, which would otherwise inherit from its first user.
    jetty.server().getScheduler().schedule(() -> {}, Duration.ZERO);
    return jetty;
  }

  private static void configure(JavalinConfig config) {
    HttpServer.disableJavalinFeatures(config);
    config.jetty.threadPool = HttpServer.threadPool();
    config.jetty.addConnector((server, _) -> new NoPort(server));
    config.jetty.modifyServer(
        server -> {
          server.setErrorHandler(new ProtocolErrorHandler());
          // It has nothing to check, but would wake up every second.
          server.removeBean(server.getBean(LowResourceMonitor.class));
          server.addBean(new SharedSelectors(server));
        });
    config.jetty.modifyServletContextHandler(
        context -> {
          context.setErrorHandler(new ProtocolErrorHandler());
          context.addFilter(SharedJetty::bypassJavalin, "/*", EnumSet.of(DispatcherType.REQUEST));
        });
    for (HandlerType method : METHODS) {
      config.routes.addHttpHandler(method, "*", context -> serve(context.req(), context.res()));
    }
  }

  private static void serve(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    Connector port = getServletContextRequest(request).getConnectionMetaData().getConnector();
    ((PortConnector) port).adapter().serve(request, response);
  }

  /// Serves WebSocket requests and unknown methods without Javalin, which would answer 404 because
  /// it has no handler for them. For the API they are requests like any other.
  private static void bypassJavalin(
      ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    HttpServletRequest httpRequest = (HttpServletRequest) request;
    HttpServletResponse httpResponse = (HttpServletResponse) response;
    if (httpRequest.getHeader("Sec-WebSocket-Version") != null
        || isUnknown(httpRequest.getMethod())) {
      serve(httpRequest, httpResponse);
    } else if (httpRequest.getMethod().equals(CONNECT)) {
      // CONNECT asks for a tunnel to a host, which this server does not offer.
      httpResponse.sendError(HttpServletResponse.SC_NOT_FOUND);
    } else {
      chain.doFilter(request, response);
    }
  }

  private static boolean isUnknown(String method) {
    return !method.equals(CONNECT)
        && METHODS.stream().noneMatch(known -> known.name().equals(method));
  }

  /// Keeps Javalin from opening its default port, which it does if a server has no connector.
  private static final class NoPort extends AbstractConnector {
    NoPort(Server server) {
      super(server, null, null, null, /* acceptors= */ 0, new HttpConnectionFactory());
    }

    @Override
    protected void accept(int acceptor) {}

    @Override
    public @Nullable Object getTransport() {
      return null;
    }
  }
}
