package io.binnacle.clients.egress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.ProtobufMessage;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.clients.grpc.FakeGrpcService;
import io.binnacle.spi.value.ObjectValue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The suite `real-nodes` tests the real Konnectivity server.
class TunnelTest {
  private static final InetSocketAddress BACKEND =
      InetSocketAddress.createUnresolved("node-1", 10250);
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

  TunnelTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    proxy.close();
  }

  private static Tunnel tunnel(String connection) throws Exception {
    String file =
        "{apiVersion: apiserver.k8s.io/v1beta1, kind: EgressSelectorConfiguration,"
            + " egressSelections: [{name: cluster, connection: "
            + connection
            + "}]}";
    ObjectValue parsed =
        (ObjectValue) YamlReader.parse(file.getBytes(StandardCharsets.UTF_8)).value();
    return new EgressSelector(EgressConfiguration.of(parsed)).tunnels().getFirst();
  }

  private Tunnel connectTunnel() throws Exception {
    return tunnel(
        "{proxyProtocol: HTTPConnect, transport: {tcp: {url: 'http://127.0.0.1:%d'}}}"
            .formatted(proxy.getLocalPort()));
  }

  private static Tunnel grpcTunnel(Path socket) throws Exception {
    return tunnel("{proxyProtocol: GRPC, transport: {uds: {udsName: '%s'}}}".formatted(socket));
  }

  /// Returns the request line.
  private Future<String> respondOnce(String response) {
    FutureTask<String> request =
        new FutureTask<>(
            () -> {
              try (Socket client = proxy.accept()) {
                BufferedReader in =
                    new BufferedReader(
                        new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
                List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
                client.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
                return head.getFirst();
              }
            });
    Thread.ofVirtual().start(request);
    return request;
  }

  @Test
  void theAgentResolvesTheNameAndNoByteOfTheBackendIsLost() throws Exception {
    Future<String> request = respondOnce("HTTP/1.1 200 OK\r\n\r\ngreeting");

    try (Socket socket = connectTunnel().dial(BACKEND, PATIENCE, _ -> {})) {
      assertThat(socket.getInputStream()).hasContent("greeting");
    }
    assertThat(request.get()).isEqualTo("CONNECT node-1:10250 HTTP/1.1");
  }

  @Test
  void aTunnelThatIsNotReadIsClosedAndItsUserGetsAnError() throws Exception {
    FutureTask<Void> sending =
        new FutureTask<>(
            () -> {
              try (Socket client = proxy.accept()) {
                OutputStream out = client.getOutputStream();
                out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                while (true) {
                  out.write(new byte[1 << 16]);
                }
              }
            });
    Thread.ofVirtual().start(sending);

    try (Socket socket = connectTunnel().dial(BACKEND, PATIENCE, _ -> {})) {
      assertThatThrownBy(() -> sending.get(2, TimeUnit.MINUTES))
          .hasCauseInstanceOf(IOException.class);
      assertThatThrownBy(() -> socket.getInputStream().readAllBytes())
          .hasMessage("the tunnel to node-1:10250 was closed, because it was not read for 10 s");
    }
  }

  @Test
  void aRejectionFailsTheConnectionAndIsKeptForDoctor() throws Exception {
    var _ = respondOnce("HTTP/1.1 503 Service Unavailable\r\n\r\n");
    Tunnel tunnel = connectTunnel();

    assertThatThrownBy(() -> tunnel.dial(BACKEND, PATIENCE, _ -> {}))
        .hasMessageContaining("while dialing node-1:10250: 503 Service Unavailable");
    assertThat(tunnel.recentFailure()).isPresent();
  }

  @Test
  void aSilentServerTimesOut() throws Exception {
    assertThatThrownBy(() -> connectTunnel().dial(BACKEND, Duration.ofMillis(200), _ -> {}))
        .hasMessageContaining("timeout");
  }

  @Test
  void aMissingServerIsNotBypassed(@TempDir Path folder) throws Exception {
    Tunnel tunnel = grpcTunnel(folder.resolve("none"));
    InetSocketAddress reachable =
        InetSocketAddress.createUnresolved("127.0.0.1", proxy.getLocalPort());

    assertThatThrownBy(() -> tunnel.dial(reachable, PATIENCE, _ -> {}))
        .hasMessageContaining("proxy error from");
    assertThat(tunnel.whyUnreachable()).isPresent();
  }

  @Test
  void grpcPacketsCarryTheBytes() throws Exception {
    byte[] connected =
        ProtobufMessage.builder().put(1, 1).put(3, ProtobufMessage.builder().put(2, 7)).toBytes();
    byte[] data =
        ProtobufMessage.builder()
            .put(1, 4)
            .put(4, ProtobufMessage.builder().put(1, 7).put(3, "greeting"))
            .toBytes();
    byte[] closed = ProtobufMessage.builder().put(1, 3).toBytes();

    try (FakeGrpcService server = new FakeGrpcService((_, _) -> List.of(connected, data, closed));
        Socket socket = grpcTunnel(server.socket()).dial(BACKEND, PATIENCE, _ -> {})) {
      assertThat(socket.getInputStream()).hasContent("greeting");
    }
  }

  @Test
  void theAgentsErrorIsReported() throws Exception {
    byte[] failed =
        ProtobufMessage.builder()
            .put(1, 1)
            .put(3, ProtobufMessage.builder().put(1, "No agent available"))
            .toBytes();

    try (FakeGrpcService server = new FakeGrpcService((_, _) -> List.of(failed))) {
      assertThatThrownBy(() -> grpcTunnel(server.socket()).dial(BACKEND, PATIENCE, _ -> {}))
          .hasMessageEndingWith("No agent available");
    }
  }
}
