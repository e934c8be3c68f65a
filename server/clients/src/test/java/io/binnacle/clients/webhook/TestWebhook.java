package io.binnacle.clients.webhook;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.TestListener;
import io.binnacle.tls.TestServerTls;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLSocket;

/// A webhook on 127.0.0.1 that answers whatever a test has it answer.
public final class TestWebhook implements AutoCloseable {
  private static final Pattern LENGTH = Pattern.compile("(?i)\r\nContent-Length: (\\d+)\r\n");

  /// The first byte of a TLS connection.
  private static final int TLS_HANDSHAKE = 22;

  private static Optional<TestServerTls> goodTls = Optional.empty();

  /// What was received, headers and body.
  public record Received(String head, String body) {}

  /// Answers requests.
  @FunctionalInterface
  public interface Handler {
    /// @return whether the connection stays open
    boolean answer(Received request, Socket client) throws IOException;
  }

  public final Queue<Received> received = new ConcurrentLinkedQueue<>();
  private final TestListener listener;
  private final String caBundle;
  private final Handler handler;

  private TestWebhook(ServerSocketFactory sockets, String caBundle, Handler handler)
      throws IOException {
    this.caBundle = caBundle;
    this.handler = handler;
    this.listener = new TestListener(sockets, this::serve);
  }

  /// TLS with a good certificate, made once.
  public static synchronized TestServerTls tls() throws Exception {
    if (goodTls.isEmpty()) {
      goodTls = Optional.of(TestServerTls.create(Clock.systemUTC(), List.of("127.0.0.1")));
    }
    return goodTls.get();
  }

  static TestWebhook start(Handler handler) throws Exception {
    return start(tls(), handler);
  }

  public static TestWebhook start(TestServerTls tls, Handler handler) throws Exception {
    return new TestWebhook(tls.context().getServerSocketFactory(), tls.caBundle(), handler);
  }

  /// Starts a server without TLS, which understands no request that begins with TLS.
  public static TestWebhook startPlain(Handler handler) throws Exception {
    return new TestWebhook(ServerSocketFactory.getDefault(), tls().caBundle(), handler);
  }

  static Handler answering(int status, String headers, String body) {
    return (_, client) -> {
      write(client, status, headers, body);
      return true;
    };
  }

  public static void write(Socket client, int status, String headers, String body)
      throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    String head =
        "HTTP/1.1 " + status + " X\r\n" + headers + "Content-Length: " + bytes.length + "\r\n\r\n";
    client.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
    client.getOutputStream().write(bytes);
  }

  public String address() {
    return "127.0.0.1:" + port();
  }

  int port() {
    return listener.port();
  }

  /// How many connections there were.
  int connections() {
    return listener.connections();
  }

  /// The `clientConfig` that leads here.
  public ObjectValue clientConfig() {
    return ObjectValue.of("url", Value.of("https://" + address() + "/convert"))
        .with("caBundle", Value.of(caBundle));
  }

  private void serve(Socket client) throws IOException {
    InputStream in = new BufferedInputStream(client.getInputStream());
    in.mark(1);
    if (!(client instanceof SSLSocket) && in.read() == TLS_HANDSHAKE) {
      write(client, 400, "Connection: close\r\n", "not HTTP");
      return;
    }
    in.reset();
    boolean stays = true;
    while (stays) {
      Received request = read(in);
      received.add(request);
      stays = handler.answer(request, client);
    }
  }

  private static Received read(InputStream in) throws IOException {
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    while (!head.toString(StandardCharsets.ISO_8859_1).endsWith("\r\n\r\n")) {
      int next = in.read();
      if (next < 0) {
        throw new IOException("end");
      }
      head.write(next);
    }
    String text = head.toString(StandardCharsets.ISO_8859_1);
    Matcher length = LENGTH.matcher(text);
    byte[] body = length.find() ? in.readNBytes(Integer.parseInt(length.group(1))) : new byte[0];
    return new Received(text, new String(body, StandardCharsets.UTF_8));
  }

  /// Hangs up on all clients.
  void hangUp() throws IOException {
    listener.hangUp();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
