package io.binnacle.httpserver;

import static io.binnacle.httpserver.ServedFixture.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.httpserver.Http2Socket.Frame;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A server that stops while clients go on sending requests.
@Timeout(60)
class StoppingTest {
  private static final int CLIENTS = 8;
  private static final int ENOUGH = 200;
  private static final String REFUSAL = "The apiserver is shutting down, please try again later.\n";

  @TempDir static Path directory;

  /// The outcome of a write must not become unknown because the server was stopped.
  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void completedRequestsAreAcknowledged(Version version) throws Exception {
    Set<String> carriedOut = ConcurrentHashMap.newKeySet();
    Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    Semaphore done = new Semaphore(0);
    AtomicBoolean stopped = new AtomicBoolean();
    ServedFixture served =
        new ServedFixture(
            directory,
            1000,
            request -> {
              request.body().read();
              carriedOut.add(request.path());
              done.release();
              return text("done");
            });
    HttpClient client = served.client(version);
    List<Thread> writers = new ArrayList<>();
    for (int writer = 0; writer < CLIENTS; writer++) {
      String path = "/" + writer + "-";
      writers.add(
          Thread.startVirtualThread(
              () -> {
                for (int i = 0; !stopped.get(); i++) {
                  if (post(served, client, path + i) == 200) {
                    acknowledged.add(path + i);
                  }
                }
              }));
    }
    done.acquire(ENOUGH);
    served.close();
    stopped.set(true);
    for (Thread writer : writers) {
      writer.join();
    }
    assertThat(acknowledged).hasSizeGreaterThanOrEqualTo(ENOUGH - CLIENTS).isEqualTo(carriedOut);
  }

  /// @return the status; 0 without a response
  private static int post(ServedFixture served, HttpClient client, String path) {
    try {
      HttpResponse<String> response =
          client.send(
              served.request(path).POST(BodyPublishers.ofString("body")).build(),
              BodyHandlers.ofString());
      return response.statusCode();
    } catch (IOException refused) {
      return 0;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void http2ClientsReceiveGoAwayFirst() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    CountDownLatch finish = new CountDownLatch(1);
    ServedFixture served =
        new ServedFixture(
            directory,
            1000,
            request -> {
              running.countDown();
              await(finish);
              return text("finished");
            });
    try (Http2Socket client = new Http2Socket(served.socket(served.tls(false)))) {
      client.get(1, "/");
      await(running);
      Thread stop = Thread.startVirtualThread(served::close);
      assertThat(client.read().type()).isEqualTo(Http2Socket.GO_AWAY);
      // Or a load balancer could send the client here again.
      assertThatThrownBy(served::socket).isInstanceOf(ConnectException.class);
      client.get(3, "/");
      assertThat(client.readData(3).text()).isEqualTo(REFUSAL);
      finish.countDown();
      Frame response = client.readData(1);
      assertThat(response.text()).isEqualTo("finished");
      stop.join();
    }
  }

  @Test
  void aRequestOverHttp1IsRejectedUntilTheOthersHaveEnded() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    CountDownLatch finish = new CountDownLatch(1);
    ServedFixture served =
        new ServedFixture(
            directory,
            1000,
            request -> {
              if (request.path().equals("/slow")) {
                running.countDown();
                await(finish);
              }
              return text("finished");
            });
    String slow = "GET /slow HTTP/1.1\r\nHost: a\r\n\r\n";
    try (SSLSocket first = served.socket();
        SSLSocket second = served.socket()) {
      ServedFixture.send(first, slow);
      await(running);
      Thread stop = Thread.startVirtualThread(served::close);
      String head;
      do {
        ServedFixture.send(second, "GET / HTTP/1.1\r\nHost: a\r\n\r\n");
        head = ServedFixture.through(second.getInputStream(), "\r\n\r\n");
        ServedFixture.through(second.getInputStream(), head.contains(" 200 ") ? "finished" : "\n");
      } while (head.contains(" 200 "));
      assertThat(head)
          .startsWith("HTTP/1.1 429 ")
          .containsIgnoringCase("\r\nRetry-After: 1\r\n")
          .containsIgnoringCase("\r\nConnection: close\r\n");
      finish.countDown();
      ServedFixture.through(first.getInputStream(), "finished");
      stop.join();
    }
  }

  @Test
  void aServerWithoutIdleLingerLingersAfterItHasEndedARequest() throws Exception {
    ServedFixture.Frames frames = new ServedFixture.Frames();
    frames.add("first");
    try (ServedFixture served =
            new ServedFixture(
                directory,
                1000,
                HttpTimeouts.defaults().withoutIdleLinger(),
                _ -> frames.response());
        Http2Socket client = new Http2Socket(served.socket())) {
      client.get(1, "/");
      assertThat(client.readData(1).text()).isEqualTo("first");

      long start = System.nanoTime();
      served.server.close();
      assertThat(Duration.ofNanos(System.nanoTime() - start))
          .isGreaterThan(HttpServer.LINGER.dividedBy(2));
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
