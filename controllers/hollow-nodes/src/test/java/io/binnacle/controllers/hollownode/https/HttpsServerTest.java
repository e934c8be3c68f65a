package io.binnacle.controllers.hollownode.https;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.hollownode.kubelet.KubeletClient;
import io.binnacle.controllers.hollownode.tls.ServingTls;
import io.binnacle.spi.SpiException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class HttpsServerTest {
  private static final String ADDRESS = "127.0.0.1";
  private static final RequestHandler ECHO_PORT =
      exchange -> {
        exchange.markAuthenticated();
        exchange.respond(200, "text/plain", Integer.toString(exchange.port()));
      };

  private static HttpsServer start(List<Integer> ports, RequestHandler handler, int maxConnections)
      throws SpiException {
    return HttpsServer.start(ADDRESS, ports, HttpsServerTest::tls, handler, maxConnections);
  }

  private static SSLContext tls() throws SpiException {
    return ServingTls.create(ADDRESS, Path.of("no-keys"), Clock.systemUTC().instant());
  }

  private static Set<Thread> threadsExcept(Set<Thread> others) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("hollow-kubelet") && !others.contains(thread))
        .collect(Collectors.toSet());
  }

  @Test
  void manyPortsShareFewThreadsAndCloseFreesBoth() throws Exception {
    Set<Thread> before = threadsExcept(Set.of());
    int last;
    try (HttpsServer server = start(Collections.nCopies(100, 0), ECHO_PORT, 10)) {
      last = server.ports().getLast();
      try (KubeletClient client = KubeletClient.anonymous(last)) {
        assertThat(client.get("/").body()).isEqualTo(Integer.toString(last));
      }
      assertThat(threadsExcept(before)).hasSizeBetween(1, 5);
    }
    assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), last).close())
        .isInstanceOf(ConnectException.class);
    eventually(() -> threadsExcept(before).isEmpty());
  }

  @Test
  void onlyTheFirstConnectionCreatesTheCertificateAndThreads() throws Exception {
    Set<Thread> before = threadsExcept(Set.of());
    AtomicInteger certificates = new AtomicInteger();
    HttpsServer.TlsSource counted =
        () -> {
          certificates.incrementAndGet();
          return tls();
        };
    try (HttpsServer server = HttpsServer.start(ADDRESS, List.of(0, 0), counted, ECHO_PORT, 10)) {
      assertThat(certificates).hasValue(0);
      assertThat(threadsExcept(before)).isEmpty();
      for (int port : server.ports()) {
        try (KubeletClient client = KubeletClient.anonymous(port)) {
          assertThat(client.get("/").body()).isEqualTo(Integer.toString(port));
        }
      }
      assertThat(certificates).hasValue(1);
    }
  }

  @Test
  void anErrorAtTheFirstConnectionClosesOnlyThatConnection() throws Exception {
    AtomicBoolean hasFailed = new AtomicBoolean();
    HttpsServer.TlsSource failingOnce =
        () -> {
          if (!hasFailed.getAndSet(true)) {
            throw new OutOfMemoryError("unable to create native thread");
          }
          return tls();
        };
    try (HttpsServer server = HttpsServer.start(ADDRESS, List.of(0), failingOnce, ECHO_PORT, 10)) {
      int port = server.ports().getFirst();
      try (Socket first = new Socket(InetAddress.getLoopbackAddress(), port)) {
        first.setSoTimeout(30_000);
        assertThat(first.getInputStream().read()).isNegative();
      }
      try (KubeletClient client = KubeletClient.anonymous(port)) {
        assertThat(client.get("/").statusCode()).isEqualTo(200);
      }
    }
  }

  @Test
  void connectionsBeyondTheLimitAreClosed() throws Exception {
    try (HttpsServer server = start(List.of(0, 0), ECHO_PORT, 1);
        KubeletClient first = KubeletClient.anonymous(server.ports().getFirst())) {
      assertThat(first.get("/").statusCode()).isEqualTo(200);
      try (Socket second = new Socket(InetAddress.getLoopbackAddress(), server.ports().getLast())) {
        second.setSoTimeout(8000); // Shorter than the timeout of the handshake.
        assertThat(second.getInputStream().readAllBytes()).hasSizeLessThan(100); // A TLS alert.
      }
      assertThat(first.get("/").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void aConnectionWithoutCredentialsMakesRoomForANewOne() throws Exception {
    try (HttpsServer server =
            start(List.of(0), exchange -> exchange.respond(401, "text/plain", ""), 1);
        KubeletClient first = KubeletClient.anonymous(server.ports().getFirst());
        KubeletClient second = KubeletClient.anonymous(server.ports().getFirst())) {
      assertThat(first.get("/").statusCode()).isEqualTo(401);
      assertThat(second.get("/").statusCode()).isEqualTo(401);
    }
  }

  @Test
  void anInterruptedThreadCanCloseTheServer() throws Exception {
    Set<Thread> before = threadsExcept(Set.of());
    HttpsServer server = start(List.of(0), ECHO_PORT, 1);
    try (KubeletClient client = KubeletClient.anonymous(server.ports().getFirst())) {
      assertThat(client.get("/").statusCode()).isEqualTo(200);
    }
    Thread.currentThread().interrupt();
    server.close();
    assertThat(Thread.interrupted()).isTrue();
    eventually(() -> threadsExcept(before).isEmpty());
  }

  @Test
  void aPortInUseIsReported() throws Exception {
    try (HttpsServer server = start(List.of(0), ECHO_PORT, 1)) {
      assertThatThrownBy(() -> start(server.ports(), ECHO_PORT, 1).close())
          .hasMessageStartingWith("hollow nodes cannot listen on 127.0.0.1:");
    }
  }

  @Test
  void aSilentResponseEndsWhenItsClientDisconnects() throws Exception {
    AtomicBoolean hasEnded = new AtomicBoolean();
    RequestHandler silent =
        exchange -> {
          OutputStream output = exchange.respondInParts("text/plain");
          do {
            output.flush();
          } while (exchange.await(Duration.ofMillis(10)));
          hasEnded.set(true);
        };
    try (HttpsServer server = start(List.of(0), silent, 1)) {
      try (KubeletClient client = KubeletClient.anonymous(server.ports().getFirst())) {
        assertThat(client.follow("/").statusCode()).isEqualTo(200);
        assertThat(hasEnded).isFalse();
      }
      eventually(hasEnded::get);
    }
  }
}
