package io.binnacle.httpserver;

import static io.binnacle.httpserver.ServedFixture.send;
import static io.binnacle.httpserver.ServedFixture.through;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A request that waits can ask whether its client is still there.
@Timeout(60)
final class ClientLeftTest {
  /// The first answer of each request to `/wait`, and then its last one.
  private static final BlockingQueue<Boolean> HAS_LEFT = new LinkedBlockingQueue<>();

  @TempDir private static Path directory;
  private static ServedFixture served;

  @BeforeAll
  static void start() throws Exception {
    served = new ServedFixture(directory, 1 << 10, ClientLeftTest::handle);
  }

  @AfterAll
  static void stop() {
    served.close();
  }

  private static Response handle(RawRequest request) {
    if (request.path().equals("/wait")) {
      HAS_LEFT.add(request.client().hasLeft());
      long end = System.nanoTime() + Duration.ofSeconds(50).toNanos();
      while (!request.client().hasLeft() && System.nanoTime() - end < 0) {
        LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
      }
      HAS_LEFT.add(System.nanoTime() - end < 0);
      return ServedFixture.text("late");
    }
    return ServedFixture.text("left: " + request.client().hasLeft() + ".");
  }

  @Test
  void http1ClientCloses() throws Exception {
    try (SSLSocket socket = served.socket()) {
      // The question does not cost the client its connection.
      send(socket, "GET /ask HTTP/1.1\r\nHost: x\r\n\r\n");
      assertThat(through(socket.getInputStream(), "left: false.")).doesNotContain("Connection");
      send(socket, "GET /wait HTTP/1.1\r\nHost: x\r\n\r\n");
      assertThat(HAS_LEFT.take()).isFalse();
    }
    assertThat(HAS_LEFT.take()).isTrue();
  }

  @Test
  void cancelingAStreamStartsNoPlatformThread() throws Exception {
    int streams = 40;
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long before = threads.getTotalStartedThreadCount();
    try (Http2Socket socket = new Http2Socket(served.socket())) {
      for (int stream = 1; stream < 2 * streams; stream += 2) {
        socket.get(stream, "/wait");
        assertThat(HAS_LEFT.take()).isFalse();
        socket.cancel(stream);
        assertThat(HAS_LEFT.take()).isTrue();
      }
    }
    assertThat(threads.getTotalStartedThreadCount() - before).isLessThan(streams);
  }

  @Test
  void http2ClientCancelsOrCloses() throws Exception {
    try (Http2Socket socket = new Http2Socket(served.socket())) {
      socket.get(1, "/wait");
      assertThat(HAS_LEFT.take()).isFalse();
      socket.cancel(1);
      assertThat(HAS_LEFT.take()).isTrue();
      socket.post(3, "/wait");
      assertThat(HAS_LEFT.take()).isFalse();
    }
    assertThat(HAS_LEFT.take()).isTrue();
  }
}
