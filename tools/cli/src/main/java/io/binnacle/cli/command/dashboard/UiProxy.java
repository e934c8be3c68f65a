package io.binnacle.cli.command.dashboard;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ClientException;
import io.binnacle.clients.http.StreamedResponse;
import io.binnacle.connections.BudgetedHttpConnection;
import io.binnacle.connections.BudgetedHttpConnectionFactory;
import io.binnacle.connections.Http1DisconnectMonitor;
import io.binnacle.httpserver.JavalinSetup;
import io.binnacle.kernel.exchange.Headers;
import io.javalin.Javalin;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;

/// Passes the requests of one browser on to the API server, with the user's credentials.
/// Thread-safe.
final class UiProxy implements AutoCloseable {
  static final String PAGE = "/binnacle/ui";

  private static final String LOOPBACK = "127.0.0.1";
  private static final String POLICY = "Content-Security-Policy";
  private static final int HTTP_PORT = 80;
  private static final int MAX_BODY_BYTES = 4 << 20;

  /// Browsers send the cookies of all servers on 127.0.0.1, which Jetty's default may not hold.
  private static final int MAX_HEADER_BYTES = 256 << 10;

  private static final List<HandlerType> METHODS =
      List.of(
          HandlerType.GET,
          HandlerType.POST,
          HandlerType.PUT,
          HandlerType.PATCH,
          HandlerType.DELETE);
  private static final String FORBIDDEN =
      "Forbidden. Restart binnacle ui, and open the URL that it prints.";

  /// The status with which Jetty closes the connection instead of completing the response.
  private static final int ABORT = -1;

  /// Pods can return any content through the API server. It must not run with the user's rights.
  private static final String SANDBOX = "sandbox; default-src 'none'; frame-ancestors 'none'";

  private static final Pattern OWN_FILE = Pattern.compile(PAGE + "(/[a-z/-]+\\.(js|css))?");
  private static final String IDENTITY = PAGE + "/api/identity";

  /// Added to the response of [#IDENTITY], percent-encoded. The server does not know the context.
  private static final String CONTEXT_HEADER = "Binnacle-Context";

  /// The contexts in the kubeconfigs that servers write have the same names in every cluster.
  private static final Pattern GENERATED_CONTEXT = Pattern.compile(".*@binnacle(/.*)?");

  private static final String JSON = "application/json";
  private static final String TEXT = "text/plain; charset=utf-8";

  private final ApiClient client;
  private final Javalin javalin;
  private final UiSession session;
  private final Set<InputStream> openResponses = ConcurrentHashMap.newKeySet();

  private UiProxy(ApiClient client, ServerSocketChannel socket, RandomGenerator random) {
    this.client = client;
    int port = socket.socket().getLocalPort();
    this.session = new UiSession(LOOPBACK + (port == HTTP_PORT ? "" : ":" + port), random);
    this.javalin =
        Javalin.create(
            config -> {
              JavalinSetup.disableExtras(config);
              config.concurrency.useVirtualThreads = true;
              config.jetty.addConnector((server, http) -> connector(server, http, socket));
              config.jetty.modifyServletContextHandler(
                  context ->
                      context.addFilter(UiProxy::guard, "/*", EnumSet.of(DispatcherType.REQUEST)));
              config.routes.get("/", this::logIn);
              METHODS.forEach(method -> config.routes.addHttpHandler(method, "*", this::forward));
            });
  }

  /// @param random must be unpredictable
  static UiProxy start(ApiClient client, int port, RandomGenerator random) throws IOException {
    // The session needs the port before the first request, also if the system chooses it.
    ServerSocketChannel socket = ServerSocketChannel.open();
    try {
      socket.bind(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), port));
      UiProxy proxy = new UiProxy(client, socket, random);
      proxy.javalin.start();
      return proxy;
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  private static ServerConnector connector(
      Server server, HttpConfiguration http, ServerSocketChannel socket) {
    http.setSendServerVersion(false);
    http.setRequestHeaderSize(MAX_HEADER_BYTES);
    // The path is passed on as it is, and names of objects may contain any character.
    http.setUriCompliance(UriCompliance.UNSAFE);
    ServerConnector connector =
        new ServerConnector(server, new BudgetedHttpConnectionFactory(http));
    try {
      connector.open(socket);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return connector;
  }

  String loginUrl() {
    return session.loginUrl();
  }

  /// Protects every response, and keeps other methods from Javalin, which remembers each method
  /// that it sees and responds to `HEAD` by itself.
  private static void guard(
      ServletRequest request, ServletResponse servletResponse, FilterChain routes)
      throws IOException, ServletException {
    HttpServletResponse response = (HttpServletResponse) servletResponse;
    response.setHeader(POLICY, SANDBOX);
    response.setHeader("X-Content-Type-Options", "nosniff");
    response.setHeader("Referrer-Policy", "same-origin");
    response.setHeader("Cache-Control", "no-store");
    String method = ((HttpServletRequest) request).getMethod();
    if (METHODS.stream().anyMatch(allowed -> allowed.name().equals(method))) {
      routes.doFilter(request, response);
    } else {
      respond(response, 403, FORBIDDEN);
    }
  }

  /// After a redirect, a browser would withhold the cookie if the link was on another site.
  private void logIn(Context context) throws IOException {
    if (!session.logIn(context.method().name(), target(context), headers(context))) {
      respond(context.res(), 403, FORBIDDEN);
      return;
    }
    context.header(POLICY, "default-src 'none'; frame-ancestors 'none'");
    context.header("Set-Cookie", session.setCookieHeader());
    context.header("Refresh", "0; url=" + session.prefix() + PAGE);
    respond(context.res(), 200, "Opening the dashboard");
  }

  private void forward(Context context) throws IOException {
    String method = context.method().name();
    Headers headers = headers(context);
    Optional<String> path = session.admit(method, target(context), headers);
    if (path.isEmpty()) {
      respond(context.res(), 403, FORBIDDEN);
      return;
    }
    BudgetedHttpConnection connection =
        BudgetedHttpConnection.of(ServletContextRequest.getServletContextRequest(context.req()));
    connection.memory().markAuthenticated();
    byte[] body = context.bodyInputStream().readNBytes(MAX_BODY_BYTES + 1);
    if (body.length > MAX_BODY_BYTES) {
      respond(context.res(), 413, "the request is larger than " + MAX_BODY_BYTES + " bytes");
      return;
    }
    Map<String, String> forwarded = new HashMap<>();
    for (String name : List.of("Accept", "Content-Type")) {
      headers.first(name).ifPresent(value -> forwarded.put(name, value));
    }
    StreamedResponse response;
    try {
      response = client.exchange(method, path.get(), forwarded, body);
    } catch (IllegalArgumentException e) {
      respond(context.res(), 400, "the URL or a header contains an invalid character");
      return;
    } catch (ClientException e) {
      respond(context.res(), 502, String.valueOf(e.getMessage()));
      return;
    }
    String type = response.header("Content-Type").orElse(TEXT);
    context.status(response.status()).contentType(contentType(path.get(), type));
    if (path.get().equals(PAGE)) {
      context.header(POLICY, response.header(POLICY).orElse(SANDBOX));
    }
    if (path.get().equals(IDENTITY)) {
      client
          .context()
          .flatMap(UiProxy::contextHeader)
          .ifPresent(value -> context.header(CONTEXT_HEADER, value));
    }
    try (Http1DisconnectMonitor browser = new Http1DisconnectMonitor(connection)) {
      browser.start(() -> IO.close(response.body()));
      stream(response.body(), context.res());
    }
  }

  /// Returns empty if the name does not distinguish the cluster from others.
  static Optional<String> contextHeader(String name) {
    return GENERATED_CONTEXT.matcher(name).matches()
        ? Optional.empty()
        : Optional.of(ApiClient.escaped(name));
  }

  /// Returns the path and query as the browser has sent them.
  private static String target(Context context) {
    String query = context.queryString();
    return context.path() + (query == null ? "" : "?" + query);
  }

  private static Headers headers(Context context) {
    Map<String, List<String>> headers = new HashMap<>();
    for (String name : Collections.list(context.req().getHeaderNames())) {
      headers.put(name, Collections.list(context.req().getHeaders(name)));
    }
    return new Headers(headers);
  }

  /// A Pod's HTML could leak the secret path prefix as a referrer, even in a sandbox, and its
  /// scripts would count as the dashboard's own.
  static String contentType(String path, String fromServer) {
    if (OWN_FILE.matcher(path).matches()) {
      return fromServer;
    }
    return fromServer.startsWith(JSON) ? JSON : TEXT;
  }

  /// Passes on each part as it arrives. If the server's response breaks off, the browser sees a
  /// broken connection instead of a complete response.
  private void stream(InputStream body, HttpServletResponse response) throws IOException {
    try (body) {
      openResponses.add(body);
      OutputStream out = response.getOutputStream();
      out.flush();
      byte[] buffer = new byte[64 << 10];
      for (int read; (read = body.read(buffer)) >= 0; ) {
        out.write(buffer, 0, read);
        out.flush();
      }
    } catch (IOException e) {
      response.sendError(ABORT);
    } finally {
      openResponses.remove(body);
    }
  }

  private static void respond(HttpServletResponse response, int status, String text)
      throws IOException {
    response.setStatus(status);
    response.setContentType(TEXT);
    response.getOutputStream().write((text + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /// Also ends the open responses.
  @Override
  public void close() throws IOException {
    javalin.stop();
    for (InputStream response : openResponses) {
      response.close();
    }
  }
}
