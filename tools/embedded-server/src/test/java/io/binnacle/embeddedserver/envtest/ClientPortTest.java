package io.binnacle.embeddedserver.envtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ReservedPorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ClientPortTest {
  @Test
  void aRequestThatIsTooLongIsDropped() throws Exception {
    URI url = URI.create("http://127.0.0.1:" + ReservedPorts.next());
    try (ClientPort port = ClientPort.open(List.of(url), ClientPort.STORE_PATH, "name");
        Socket client = new Socket(url.getHost(), url.getPort())) {
      port.start();
      String request = "GET /health HTTP/1.1\r\nLong: ";
      String padding = "x".repeat(ClientPort.MAX_MESSAGE_BYTES - request.length());
      client.getOutputStream().write((request + padding).getBytes(StandardCharsets.US_ASCII));
      client.shutdownOutput();
      assertThat(client.getInputStream().readAllBytes()).isEmpty();
      assertThat(ClientPort.findLocation(url, ClientPort.STORE_PATH, Duration.ZERO))
          .contains("name");
    }
  }

  @Test
  void aLostConnectionAndAClosedPortAreRetried() throws Exception {
    URI url = URI.create("http://127.0.0.1:" + ReservedPorts.next());
    FutureTask<Optional<String>> search =
        new FutureTask<>(
            () -> ClientPort.findLocation(url, ClientPort.STORE_PATH, Duration.ofMinutes(2)));
    try (ServerSocket early =
        new ServerSocket(url.getPort(), 1, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(search);
      try (Socket connection = early.accept()) {
        connection.setSoLinger(true, 0);
      }
    }
    try (ClientPort port = ClientPort.open(List.of(url), ClientPort.STORE_PATH, "name")) {
      port.start();
      assertThat(search.get()).contains("name");
    }
  }

  @Test
  void otherRequestsReachTheEtcdApi() throws Exception {
    URI url = URI.create("http://127.0.0.1:" + ReservedPorts.next());
    // The key /registry/a, and a value that is longer than the head of a request may be.
    String key = "\"key\":\"L3JlZ2lzdHJ5L2E=\"";
    String value = "\"value\":\"" + "eHh4".repeat(ClientPort.MAX_MESSAGE_BYTES) + "\"";
    try (ClientPort port = ClientPort.open(List.of(url), ClientPort.STORE_PATH, "name");
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      port.start();
      assertThat(post(client, url, "kv/put", key + "," + value)).contains("\"revision\":\"2\"");
      assertThat(post(client, url, "kv/range", key)).contains(value);
      assertThat(post(client, url, "cluster/member/list", "")).contains("[\"" + url + "\"]");
      assertThat(ClientPort.findLocation(url, ClientPort.SOCKET_PATH, Duration.ZERO)).isEmpty();
    }
  }

  @Test
  void aGrpcClientGetsTheSettingsOfHttp2() throws Exception {
    URI url = URI.create("http://127.0.0.1:" + ReservedPorts.next());
    try (ClientPort port = ClientPort.open(List.of(url), ClientPort.STORE_PATH, "name");
        Socket client = new Socket(url.getHost(), url.getPort())) {
      port.start();
      client.setSoTimeout(120_000);
      String preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
      client.getOutputStream().write(preface.getBytes(StandardCharsets.US_ASCII));
      // A frame starts with three bytes for its length and one for its type.
      assertThat(client.getInputStream().readNBytes(4)).hasSize(4).endsWith(4);
    }
  }

  private static String post(HttpClient client, URI url, String call, String fields)
      throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(url.resolve("/v3/" + call))
            .POST(HttpRequest.BodyPublishers.ofString("{" + fields + "}"))
            .build();
    return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }
}
