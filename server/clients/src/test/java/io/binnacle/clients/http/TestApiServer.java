package io.binnacle.clients.http;

import io.binnacle.tls.TestListener;
import io.binnacle.tls.TestServerTls;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.SSLSocket;

/// A server of an aggregated API on 127.0.0.1, which wants to see a certificate and answers
/// whatever a test has it answer.
public final class TestApiServer implements AutoCloseable {
  /// The requests that were received, in their order.
  public final Queue<Received> received = new ConcurrentLinkedQueue<>();

  private final TestListener listener;
  private final String caBundle;
  private volatile Handler handler;

  /// A request.
  ///
  /// @param target path and query
  /// @param headers by their names in lower case
  /// @param client who the client is by its certificate
  public record Received(
      String method,
      String target,
      Map<String, List<String>> headers,
      String body,
      X509Certificate client) {
    /// The value of a header; empty if there is none.
    public String header(String name) {
      return String.join(",", headers.getOrDefault(name, List.of()));
    }
  }

  /// Answers requests.
  @FunctionalInterface
  public interface Handler {
    /// @return whether the connection stays open
    boolean answer(Received request, Connection client) throws IOException;
  }

  /// A client's connection.
  public record Connection(InputStream in, OutputStream out) {
    /// Writes a whole response.
    ///
    /// @param headers lines that each end with a line break
    public boolean write(int status, String headers, String body) throws IOException {
      byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
      begin(status, headers + "Content-Length: " + bytes.length + "\r\n");
      out.write(bytes);
      out.flush();
      return true;
    }

    public boolean writeJson(String body) throws IOException {
      return write(200, "Content-Type: application/json\r\n", body);
    }

    /// Begins a response whose body follows.
    public void begin(int status, String headers) throws IOException {
      out.write(
          ("HTTP/1.1 " + status + " X\r\n" + headers + "\r\n")
              .getBytes(StandardCharsets.ISO_8859_1));
      out.flush();
    }

    /// Writes a part of a body with `Transfer-Encoding: chunked`.
    public void writeChunk(String part) throws IOException {
      byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
      out.write((Integer.toHexString(bytes.length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
      out.write(bytes);
      out.write("\r\n".getBytes(StandardCharsets.US_ASCII));
      out.flush();
    }
  }

  private TestApiServer(TestServerTls tls, Handler handler) throws Exception {
    this.caBundle = tls.caBundle();
    this.handler = handler;
    this.listener =
        new TestListener(
            tls.context().getServerSocketFactory(), client -> serve((SSLSocket) client));
  }

  /// @param name the name in its certificate
  public static TestApiServer start(String name, Handler handler) throws Exception {
    return start(TestServerTls.create(Clock.systemUTC(), List.of(name)), handler);
  }

  public static TestApiServer start(TestServerTls tls, Handler handler) throws Exception {
    return new TestApiServer(tls, handler);
  }

  public int port() {
    return listener.port();
  }

  /// How many connections there were.
  public int connections() {
    return listener.connections();
  }

  /// The certificate by which clients recognize the server, as an APIService has it.
  public String caBundle() {
    return caBundle;
  }

  /// Replaces what answers the requests.
  public void answerBy(Handler other) {
    handler = other;
  }

  private void serve(SSLSocket client) throws IOException {
    client.setNeedClientAuth(true);
    Connection connection =
        new Connection(new BufferedInputStream(client.getInputStream()), client.getOutputStream());
    boolean stays = true;
    while (stays) {
      Received request = read(client, connection.in());
      received.add(request);
      stays = handler.answer(request, connection);
    }
  }

  private static Received read(SSLSocket client, InputStream in) throws IOException {
    String[] first = readLine(in).split(" ", 3);
    Map<String, List<String>> headers = new TreeMap<>();
    for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
      String[] parts = line.split(": ", 2);
      headers
          .computeIfAbsent(parts[0].toLowerCase(Locale.ROOT), _ -> new ArrayList<>())
          .add(parts[1]);
    }
    int length = Integer.parseInt(headers.getOrDefault("content-length", List.of("0")).getFirst());
    String body = new String(in.readNBytes(length), StandardCharsets.UTF_8);
    X509Certificate shown = (X509Certificate) client.getSession().getPeerCertificates()[0];
    return new Received(first[0], first[1], headers, body, shown);
  }

  private static String readLine(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new IOException("end");
      }
      line.write(next);
    }
    return line.toString(StandardCharsets.ISO_8859_1).stripTrailing();
  }

  /// Hangs up on all clients.
  public void hangUp() throws IOException {
    listener.hangUp();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
