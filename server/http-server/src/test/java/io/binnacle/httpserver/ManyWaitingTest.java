package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.exchange.ByteTunnel;
import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// However many clients, backends or commits are waited for, others are served: a hundred uploads
/// over HTTP/1.1 that did not end once held every thread.
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag(Tier.FULL)
class ManyWaitingTest {
  private static final int MANY = 200;

  /// More than there were threads.
  private static final int ENOUGH = 70;

  private static final byte[] LARGE = new byte[8 << 20];

  /// As much as a client may send of a body before it is read.
  private static final int UNREAD = 256 << 10;

  /// The size of the socket buffers. The server encrypts until both are full, which costs CPU time.
  private static final int SMALL_WINDOW = 4 << 10;

  @TempDir private static Path directory;
  private static final Semaphore ARRIVED = new Semaphore(0);
  private static volatile CountDownLatch store = new CountDownLatch(1);
  private static ServedFixture served;
  private static SSLContext tls;
  private static HttpClient beside;

  private final List<AutoCloseable> clients = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    // Longer than any test, so that no timeout frees a thread that a waiting client holds.
    Duration never = Duration.ofHours(1);
    HttpTimeouts timeouts = new HttpTimeouts(never, never, never, never);
    served = new ServedFixture(directory, LARGE.length, timeouts, ManyWaitingTest::answer);
    served.server.setSendBufferSize(SMALL_WINDOW);
    tls = served.tls(false);
    beside = served.client(Version.HTTP_1_1);
  }

  @AfterAll
  static void stop() {
    beside.close();
    served.close();
  }

  @AfterEach
  void leave() throws Exception {
    store.countDown();
    for (AutoCloseable client : clients) {
      client.close();
    }
  }

  private static Response answer(RawRequest request) {
    if (request.path().equals("/thread")) {
      return ServedFixture.text(Thread.currentThread().isVirtual() ? "virtual" : "platform");
    }
    ARRIVED.release();
    return switch (request.path()) {
      case "/store" -> {
        await(store);
        yield ServedFixture.text("committed");
      }
      case "/large" -> new Response.Content(200, "text/plain", LARGE);
      case "/endless" -> new Response.Content(200, "text/plain", List.of(), new Endless());
      case "/watch" -> new ServedFixture.Frames().response();
      case "/tunnel" ->
          new Response.Upgrade(
              List.of(new Header("Connection", "Upgrade"), new Header("Upgrade", "echo")),
              new Silent());
      default -> ServedFixture.text(Integer.toString(request.body().read().length));
    };
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Compresses so well that its thread never waits for the client. Ends with the test.
  private static final class Endless implements ContentBody {
    private final CountDownLatch ended = store;

    @Override
    public long length() {
      return Long.MAX_VALUE;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      while (ended.getCount() > 0) {
        out.write(LARGE, 0, 64 << 10);
      }
    }
  }

  private static final class Silent implements ByteTunnel {
    private final CountDownLatch ended = new CountDownLatch(1);

    @Override
    public void copyFromClient(InputStream fromClient) throws IOException {
      fromClient.transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public void copyToClient(OutputStream toClient) {
      await(ended);
    }

    @Override
    public void close() {
      ended.countDown();
    }
  }

  /// @param arrives whether the request comes as far as to the handler
  record Waiting(String name, String sent, boolean arrives) {
    @Override
    public String toString() {
      return name;
    }
  }

  static List<Waiting> http1() {
    String post = "POST / HTTP/1.1\r\nHost: a\r\n";
    return List.of(
        new Waiting("uploads", post + "Content-Length: 1000\r\n\r\n1", true),
        new Waiting("uploads in chunks", post + "Transfer-Encoding: chunked\r\n\r\n5\r\n1", true),
        new Waiting(
            "uploads that wait to be asked for",
            post + "Expect: 100-continue\r\nContent-Length: 1000\r\n\r\n",
            true),
        new Waiting("headers", "GET / HTTP/1.1\r\nHost: a\r\nFoo: ", false),
        new Waiting("answers that nobody reads", get("/large"), true),
        new Waiting("requests that wait for the store", get("/store"), true),
        new Waiting("watches", get("/watch"), true),
        new Waiting(
            "tunnels",
            "GET /tunnel HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n",
            true));
  }

  private static String get(String path) {
    return "GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n";
  }

  @ParameterizedTest
  @MethodSource
  void http1(Waiting waiting) throws Exception {
    begin();
    int count = waiting.sent().startsWith("POST") ? MANY : ENOUGH;
    for (int i = 0; i < count; i++) {
      SSLSocket socket = (SSLSocket) served.socket(tls, SMALL_WINDOW);
      // With TLS 1.3, a client that never reads gets no ticket, so each handshake would be full.
      socket.setEnabledProtocols(new String[] {"TLSv1.2"});
      clients.add(socket);
      ServedFixture.send(socket, waiting.sent());
    }
    othersAreServed(waiting.arrives() ? count : 0);
  }

  @Test
  void compressedResponsesThatSaturateAllCores() throws Exception {
    begin();
    int count = 50;
    List<Socket> sockets = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      SSLSocket socket = served.socket(tls);
      clients.add(socket);
      socket.startHandshake();
      sockets.add(socket);
    }
    for (Socket socket : sockets) {
      ServedFixture.send(
          socket, "GET /endless HTTP/1.1\r\nHost: a\r\nAccept-Encoding: gzip\r\n\r\n");
    }
    othersAreServed(count);
  }

  @Test
  void handshakes() throws Exception {
    begin();
    for (int i = 0; i < MANY; i++) {
      Socket socket = new Socket(InetAddress.getLoopbackAddress(), served.port());
      clients.add(socket);
      ServedFixture.send(socket, "\u0016\u0003\u0001\u0010\u0000");
    }
    othersAreServed(0);
  }

  @Test
  void uploadsOverHttp2() throws Exception {
    begin();
    for (int i = 0; i < MANY / 50; i++) {
      Http2Socket client = new Http2Socket(served.socket(tls));
      clients.add(client);
      for (int stream = 1; stream < 100; stream += 2) {
        client.post(stream, "/");
        client.write(Http2Socket.DATA, 0, stream, new byte[10]);
      }
    }
    othersAreServed(MANY);
  }

  /// Bodies that nobody reads once filled the window of the whole connection.
  @Test
  void unreadUploadsDoNotBlockAnotherOnSameConnection() throws Exception {
    begin();
    byte[] piece = new byte[16 << 10];
    try (Http2Socket client = new Http2Socket(served.socket(tls))) {
      int unread = 21;
      for (int stream = 1; stream < unread; stream += 2) {
        client.post(stream, "/store");
        for (int sent = 0; sent < UNREAD; sent += piece.length) {
          client.write(Http2Socket.DATA, 0, stream, piece);
        }
      }
      client.post(unread, "/");
      client.write(Http2Socket.DATA, Http2Socket.END_STREAM, unread, piece);
      assertThat(client.readData(unread).text()).isEqualTo(Integer.toString(piece.length));
    }
  }

  private static void begin() {
    ARRIVED.drainPermits();
    store = new CountDownLatch(1);
  }

  private static void othersAreServed(int begun) throws Exception {
    assertThat(ARRIVED.tryAcquire(begun, 60, TimeUnit.SECONDS)).as("all have begun").isTrue();
    assertThat(beside.send(served.request("/thread").build(), BodyHandlers.ofString()).body())
        .isEqualTo("virtual");
  }

  /// Requests that come with the end of the handshake, after others, or behind them in one piece
  /// reach the handler in ways of their own.
  @Test
  void everyRequestHasAVirtualThread() throws Exception {
    String requests = get("/thread").repeat(20);
    try (SSLSocket socket = served.socket(tls)) {
      for (int round = 0; round < 5; round++) {
        ServedFixture.send(socket, requests);
        for (int i = 0; i < 20; i++) {
          ServedFixture.through(socket.getInputStream(), "\r\n\r\n");
          assertThat(ServedFixture.through(socket.getInputStream(), "l")).isEqualTo("virtual");
        }
      }
    }
    try (Http2Socket client = new Http2Socket(served.socket(tls))) {
      for (int stream = 1; stream < 100; stream += 2) {
        client.get(stream, "/thread");
        assertThat(client.readData(stream).text()).isEqualTo("virtual");
      }
    }
  }
}
