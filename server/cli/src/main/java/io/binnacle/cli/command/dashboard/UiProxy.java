package io.binnacle.cli.command.dashboard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ClientException;
import io.binnacle.kernel.exchange.Headers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/// Passes the requests of one browser on to the API server, with the user's credentials.
/// Thread-safe.
final class UiProxy implements AutoCloseable {
  static final String PAGE = "/binnacle/ui";

  private static final String LOOPBACK = "127.0.0.1";
  private static final String POLICY = "Content-Security-Policy";
  private static final int HTTP_PORT = 80;
  private static final int MAX_BODY_BYTES = 4 << 20;
  private static final Set<String> METHODS = Set.of("GET", "POST", "PUT", "PATCH", "DELETE");

  /// A browser that has left is noticed only by the next write, which a quiet log may never cause.
  /// Browsers keep six connections, so the oldest of this many responses has no reader.
  private static final int MAX_OPEN_RESPONSES = 100;

  /// Pods can return any content through the API server. It must not run with the user's rights.
  private static final String SANDBOX = "sandbox; default-src 'none'; frame-ancestors 'none'";

  private static final Pattern OWN_FILE = Pattern.compile(PAGE + "(/[a-z/-]+\\.(js|css))?");
  private static final String JSON = "application/json";
  private static final String TEXT = "text/plain; charset=utf-8";

  private final ApiClient client;
  private final HttpServer server;
  private final UiSession session;
  private final Deque<InputStream> openResponses = new ConcurrentLinkedDeque<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private UiProxy(ApiClient client, HttpServer server, RandomGenerator random) {
    this.client = client;
    this.server = server;
    int port = server.getAddress().getPort();
    this.session = new UiSession(LOOPBACK + (port == HTTP_PORT ? "" : ":" + port), random);
  }

  /// @param random must be unpredictable
  static UiProxy start(ApiClient client, int port, RandomGenerator random) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), port), 0);
    UiProxy proxy = new UiProxy(client, server, random);
    server.setExecutor(proxy.threads);
    server.createContext("/", proxy::handle);
    server.start();
    return proxy;
  }

  String loginUrl() {
    return session.loginUrl();
  }

  /// An exception leaves the exchange open, so that the browser sees a broken connection instead of
  /// a complete response.
  private void handle(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set(POLICY, SANDBOX);
    exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
    exchange.getResponseHeaders().set("Referrer-Policy", "same-origin");
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    String method = exchange.getRequestMethod();
    String target = exchange.getRequestURI().toString();
    Headers headers = new Headers(exchange.getRequestHeaders());
    Optional<String> path =
        session.admit(method, target, headers).filter(_ -> METHODS.contains(method));
    if (path.isPresent()) {
      forward(exchange, path.get(), headers);
    } else if (session.logIn(method, target, headers)) {
      logIn(exchange);
    } else {
      respond(exchange, 403, "Forbidden. Restart binnacle ui, and open the URL that it prints.");
    }
    exchange.close();
  }

  /// After a redirect, a browser would withhold the cookie if the link was on another site.
  private void logIn(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set(POLICY, "default-src 'none'; frame-ancestors 'none'");
    exchange.getResponseHeaders().set("Set-Cookie", session.setCookieHeader());
    exchange.getResponseHeaders().set("Refresh", "0; url=" + session.prefix() + PAGE);
    respond(exchange, 200, "Opening the dashboard");
  }

  private void forward(HttpExchange exchange, String path, Headers headers) throws IOException {
    byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
    if (body.length > MAX_BODY_BYTES) {
      respond(exchange, 413, "the request is larger than " + MAX_BODY_BYTES + " bytes");
      return;
    }
    Map<String, String> forwarded = new HashMap<>();
    for (String name : List.of("Accept", "Content-Type")) {
      headers.first(name).ifPresent(value -> forwarded.put(name, value));
    }
    HttpResponse<InputStream> response;
    try {
      response = client.exchange(exchange.getRequestMethod(), path, forwarded, body);
    } catch (ClientException e) {
      respond(exchange, 502, String.valueOf(e.getMessage()));
      return;
    }
    String type = response.headers().firstValue("Content-Type").orElse(TEXT);
    exchange.getResponseHeaders().set("Content-Type", contentType(path, type));
    if (path.equals(PAGE)) {
      exchange
          .getResponseHeaders()
          .set(POLICY, response.headers().firstValue(POLICY).orElse(SANDBOX));
    }
    stream(response, exchange);
  }

  /// A Pod's HTML could leak the secret path prefix as a referrer, even in a sandbox, and its
  /// scripts would count as the dashboard's own.
  static String contentType(String path, String fromServer) {
    if (OWN_FILE.matcher(path).matches()) {
      return fromServer;
    }
    return fromServer.startsWith(JSON) ? JSON : TEXT;
  }

  private void stream(HttpResponse<InputStream> response, HttpExchange exchange)
      throws IOException {
    try (InputStream in = response.body()) {
      openResponses.addLast(in);
      InputStream oldest =
          openResponses.size() > MAX_OPEN_RESPONSES ? openResponses.pollFirst() : null;
      if (oldest != null) {
        oldest.close();
      }
      exchange.sendResponseHeaders(response.statusCode(), 0);
      OutputStream out = exchange.getResponseBody();
      out.flush();
      byte[] buffer = new byte[64 << 10];
      for (int read; (read = in.read(buffer)) >= 0; ) {
        out.write(buffer, 0, read);
        out.flush();
      }
    } finally {
      openResponses.remove(response.body());
    }
  }

  private static void respond(HttpExchange exchange, int status, String text) throws IOException {
    byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", TEXT);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
