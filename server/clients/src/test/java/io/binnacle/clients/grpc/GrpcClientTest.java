package io.binnacle.clients.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.testing.Polling;
import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GrpcClientTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private Path directory = Path.of("unset");
  private ServerSocketChannel server = unopened();

  private static ServerSocketChannel unopened() {
    try {
      return ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @BeforeEach
  void listen() throws IOException {
    // Not the usual temporary directory of tests: the path of a socket must be short.
    directory = Files.createTempDirectory("grpc");
    server.bind(UnixDomainSocketAddress.of(directory.resolve("s")));
  }

  @AfterEach
  void close() throws IOException {
    server.close();
    Files.deleteIfExists(directory.resolve("s"));
    Files.delete(directory);
  }

  private GrpcClient client(Duration timeout) {
    return new GrpcClient(directory.resolve("s"), timeout);
  }

  private static byte[] call(byte[] request, FakeGrpcService.Handler handler) throws Exception {
    try (FakeGrpcService service = new FakeGrpcService(handler)) {
      return new GrpcClient(service.socket(), PATIENCE).call("/a.B/C", request);
    }
  }

  @Test
  void theServiceGetsTheMethod() throws Exception {
    assertThat(
            call(new byte[0], (method, _) -> List.of(method.getBytes(StandardCharsets.US_ASCII))))
        .asString(StandardCharsets.US_ASCII)
        .isEqualTo("/a.B/C");
  }

  @Test
  void messagesMayBeLargerThanAFrameAndAFlowControlWindow() throws Exception {
    byte[] message = new byte[2 << 20];
    new Random(1).nextBytes(message);
    assertThat(call(message, (_, request) -> List.of(request))).isEqualTo(message);
  }

  @ParameterizedTest
  @CsvSource({
    "NOT_FOUND, NotFound",
    "RESOURCE_EXHAUSTED, ResourceExhausted",
    "CANCELLED, Canceled",
    "UNAVAILABLE, Unavailable"
  })
  void anErrorHasGosWords(Status.Code code, String name) {
    FakeGrpcService.Handler failing =
        (_, _) -> {
          throw code.toStatus().withDescription("no such key").asException();
        };
    assertThatThrownBy(() -> call(new byte[0], failing))
        .isInstanceOf(GrpcException.class)
        .hasMessage("rpc error: code = " + name + " desc = no such key");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aResponseMustHaveOneMessage(int count) {
    assertThatThrownBy(() -> call(new byte[0], (_, _) -> Collections.nCopies(count, new byte[1])))
        .isInstanceOf(GrpcException.class)
        .hasMessageContaining("code = Internal");
  }

  /// A window update without a number, half a setting, and padding without a length.
  @ParameterizedTest
  @ValueSource(strings = {"\0\0\0\10\0\0\0\0\0", "\0\0\1\4\0\0\0\0\0\0", "\0\0\0\0\10\0\0\0\1"})
  @Timeout(30)
  void aMalformedFrameFailsTheCall(String frame) throws Exception {
    FutureTask<byte[]> call = new FutureTask<>(() -> client(PATIENCE).call("/a.B/C", new byte[0]));
    Thread.startVirtualThread(call);
    try (SocketChannel connection = server.accept()) {
      Channels.newOutputStream(connection).write(frame.getBytes(StandardCharsets.US_ASCII));
      assertThatThrownBy(call::get)
          .cause()
          .isInstanceOf(GrpcException.class)
          .hasMessageContaining("code = Unavailable");
    }
  }

  @Test
  void aCallTimesOutIfTheServiceDoesNotRespond() {
    assertThatThrownBy(() -> client(Duration.ofMillis(100)).call("/a.B/C", new byte[0]))
        .isInstanceOf(GrpcException.class)
        .hasMessageContaining("DeadlineExceeded");
  }

  @Test
  @Timeout(30)
  void aCallTimesOutIfTheServiceAcceptsNoConnection() throws Exception {
    Path socket = directory.resolve("full");
    try (ServerSocketChannel full = unopened()) {
      full.bind(UnixDomainSocketAddress.of(socket), 1);
      GrpcClient client = new GrpcClient(socket, Duration.ofMillis(100));
      for (int i = 0; i < 4; i++) {
        assertThatThrownBy(() -> client.call("/a.B/C", new byte[0]))
            .isInstanceOf(GrpcException.class);
      }
    } finally {
      Files.deleteIfExists(socket);
    }
  }

  @Test
  @Timeout(30)
  void anInterruptCancelsTheCall() throws Exception {
    FutureTask<byte[]> call = new FutureTask<>(() -> client(PATIENCE).call("/a.B/C", new byte[0]));
    Thread caller = Thread.startVirtualThread(call);
    try (SocketChannel _ = server.accept()) {
      caller.interrupt();
      assertThatThrownBy(call::get).hasMessageContaining("code = Canceled");
    }
  }

  @Test
  void aCallWaitsForAServiceThatRestarts() throws Exception {
    byte[] message = {7};
    try (FakeGrpcService service = new FakeGrpcService((_, request) -> List.of(request));
        GrpcConnection connection =
            new GrpcClient(service.socket(), Duration.ofMinutes(2)).connect()) {
      assertThat(connection.callWhenReachable("/a.B/C", message)).isEqualTo(message);
      service.stop();
      FutureTask<byte[]> call =
          new FutureTask<>(() -> connection.callWhenReachable("/a.B/C", message));
      Thread caller = Thread.startVirtualThread(call);
      Polling.eventually(() -> call.isDone() || caller.getState() == Thread.State.TIMED_WAITING);

      service.startAgain();
      assertThat(call.get()).isEqualTo(message);
    }
  }

  @Test
  void anErrorOfTheServiceIsNotRetried() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    FakeGrpcService.Handler failing =
        (_, _) -> {
          throw Status.UNAVAILABLE.withDescription("call " + calls.incrementAndGet()).asException();
        };
    try (FakeGrpcService service = new FakeGrpcService(failing);
        GrpcConnection connection = new GrpcClient(service.socket(), PATIENCE).connect()) {
      assertThatThrownBy(() -> connection.callWhenReachable("/a.B/C", new byte[0]))
          .hasMessageEndingWith("call 1");
    }
  }

  @Test
  void theWaitForAMissingServiceEndsAtTheTimeout() throws Exception {
    try (GrpcConnection connection =
        new GrpcClient(directory.resolve("none"), Duration.ofMillis(500)).connect()) {
      assertThatThrownBy(() -> connection.callWhenReachable("/a.B/C", new byte[0]))
          .isInstanceOf(GrpcException.class);
    }
  }

  @Test
  void aMissingServiceIsUnavailable() {
    GrpcClient client = new GrpcClient(directory.resolve("none"), PATIENCE);
    assertThatThrownBy(() -> client.call("/a.B/C", new byte[0]))
        .isInstanceOf(GrpcException.class)
        .hasMessageContaining("code = Unavailable desc = cannot call the service at");
  }
}
