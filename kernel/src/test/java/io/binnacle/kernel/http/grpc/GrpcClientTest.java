package io.binnacle.kernel.http.grpc;

import static io.binnacle.kernel.http.grpc.GrpcFrames.DATA;
import static io.binnacle.kernel.http.grpc.GrpcFrames.END_HEADERS;
import static io.binnacle.kernel.http.grpc.GrpcFrames.END_STREAM;
import static io.binnacle.kernel.http.grpc.GrpcFrames.HEADERS;
import static io.binnacle.kernel.http.grpc.GrpcFrames.PING;
import static io.binnacle.kernel.http.grpc.GrpcFrames.SETTINGS;
import static io.binnacle.kernel.http.grpc.GrpcFrames.STATUS_OK;
import static io.binnacle.kernel.http.grpc.GrpcFrames.WINDOW_UPDATE;
import static io.binnacle.kernel.http.grpc.GrpcFrames.frame;
import static io.binnacle.kernel.http.grpc.GrpcFrames.readRequest;
import static io.binnacle.kernel.http.grpc.GrpcFrames.trailers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Calls of a service that answers each with the frames that a test writes.
class GrpcClientTest {
  private Path directory = Path.of("unset");
  private ServerSocketChannel server = unopened();

  private static ServerSocketChannel unopened() {
    try {
      return ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Writes the response to a request.
  private interface Answer {
    void write(OutputStream out) throws IOException;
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

  private void serve(Answer answer) {
    Thread.ofVirtual()
        .start(
            () -> {
              try (SocketChannel client = server.accept()) {
                DataInputStream in = new DataInputStream(Channels.newInputStream(client));
                var _ = readRequest(in);
                answer.write(Channels.newOutputStream(client));
                in.readAllBytes();
              } catch (IOException closed) {
                // The client has what it needs.
              }
            });
  }

  @Test
  void aResponseComesInSeveralFrames() throws Exception {
    serve(
        out -> {
          frame(out, PING, 0, 0, new byte[8]);
          frame(out, HEADERS, END_HEADERS, 1, new byte[] {STATUS_OK});
          frame(out, DATA, 0, 1, new byte[] {0, 0, 0, 0, 2, 'o'});
          frame(out, DATA, 0, 1, new byte[] {'k'});
          frame(out, HEADERS, END_HEADERS | END_STREAM, 1, trailers("grpc-status", "0"));
        });
    assertThat(client(Duration.ofSeconds(30)).call("/a.B/C", new byte[40_000]))
        .asString(StandardCharsets.US_ASCII)
        .isEqualTo("ok");
  }

  @Test
  @Timeout(30)
  void aLongRequestKeepsToTheWindowsOfTheService() throws Exception {
    GrpcClient client = client(Duration.ofSeconds(30));
    FutureTask<byte[]> call = new FutureTask<>(() -> client.call("/a.B/C", new byte[100_000]));
    Thread.startVirtualThread(call);
    try (SocketChannel connection = server.accept()) {
      DataInputStream in = new DataInputStream(Channels.newInputStream(connection));
      OutputStream out = Channels.newOutputStream(connection);
      in.skipNBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".length());
      assertThat(dataUntilItWaits(in, out)).isEqualTo(65_535);
      frame(out, WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(1_000).array());
      assertThat(dataUntilItWaits(in, out)).as("the stream's window is full").isZero();
      frame(out, SETTINGS, 0, 0, new byte[] {0, 4, 0, 1, 0, 0});
      assertThat(dataUntilItWaits(in, out)).as("streams begin with 65,536").isEqualTo(1);
      frame(out, WINDOW_UPDATE, 0, 1, ByteBuffer.allocate(4).putInt(50_000).array());
      assertThat(dataUntilItWaits(in, out)).as("the connection's window").isEqualTo(999);
      frame(out, HEADERS, END_HEADERS | END_STREAM, 1, trailers("grpc-status", "8"));
      assertThatThrownBy(call::get).hasMessageContaining("ResourceExhausted");
    }
  }

  /// Counts the bytes of the request up to the answer to a ping, which the client reads only when
  /// it cannot send.
  private static int dataUntilItWaits(DataInputStream in, OutputStream out) throws IOException {
    frame(out, PING, 0, 0, new byte[8]);
    int data = 0;
    for (int type = DATA; type != PING; ) {
      int length = in.readUnsignedShort() << 8 | in.readUnsignedByte();
      type = in.readUnsignedByte();
      in.skipNBytes(5L + length);
      data += type == DATA ? length : 0;
    }
    return data;
  }

  @Test
  void anErrorHasGosWords() {
    serve(
        out ->
            frame(
                out,
                HEADERS,
                END_HEADERS | END_STREAM,
                1,
                trailers("grpc-status", "5", "grpc-message", "no such key")));
    assertThatThrownBy(() -> client(Duration.ofSeconds(30)).call("/a.B/C", new byte[0]))
        .isInstanceOf(GrpcException.class)
        .hasMessage("rpc error: code = NotFound desc = no such key");
  }

  @Test
  void aServiceThatDoesNotAnswerIsGivenUp() {
    serve(_ -> {});
    assertThatThrownBy(() -> client(Duration.ofMillis(100)).call("/a.B/C", new byte[0]))
        .isInstanceOf(GrpcException.class)
        .hasMessageContaining("DeadlineExceeded");
  }

  @Test
  @Timeout(30)
  void aServiceThatAcceptsNoConnectionIsGivenUp() throws Exception {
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
  void aMissingServiceIsUnavailable() {
    GrpcClient client = new GrpcClient(directory.resolve("none"), Duration.ofSeconds(30));
    assertThatThrownBy(() -> client.call("/a.B/C", new byte[0]))
        .isInstanceOf(GrpcException.class)
        .hasMessageContaining("code = Unavailable desc = cannot call the service at");
  }
}
