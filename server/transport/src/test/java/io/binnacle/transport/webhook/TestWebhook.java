package io.binnacle.transport.webhook;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.transport.tls.TestServerTls;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
  final AtomicInteger connections = new AtomicInteger();
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final ServerSocket server;
  private final String caBundle;
  private final Handler handler;

  private TestWebhook(ServerSocket server, String caBundle, Handler handler) {
    this.server = server;
    this.caBundle = caBundle;
    this.handler = handler;
    Thread.ofVirtual().start(this::accept);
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
    return new TestWebhook(
        tls.context()
            .getServerSocketFactory()
            .createServerSocket(0, 8, InetAddress.getLoopbackAddress()),
        tls.caBundle(),
        handler);
  }

  /// Starts a server without TLS, which understands no request that begins with TLS.
  public static TestWebhook startPlain(Handler handler) throws Exception {
    return new TestWebhook(
        new ServerSocket(0, 8, InetAddress.getLoopbackAddress()), tls().caBundle(), handler);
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
    return server.getLocalPort();
  }

  /// The `clientConfig` that leads here.
  public ObjectValue clientConfig() {
    return ObjectValue.of("url", Value.of("https://" + address() + "/convert"))
        .with("caBundle", Value.of(caBundle));
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        connections.incrementAndGet();
        open.add(client);
        Thread.ofVirtual().start(() -> serve(client));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void serve(Socket client) {
    try (client) {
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
        if (server.isClosed()) {
          // This connection was accepted while the others were closed.
          return;
        }
        received.add(request);
        stays = handler.answer(request, client);
      }
    } catch (IOException | IllegalStateException gone) {
      // The client has left, or refused the certificate.
    } finally {
      open.remove(client);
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
  void hangUp() {
    for (Socket client : open) {
      try {
        client.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    hangUp();
  }
}
