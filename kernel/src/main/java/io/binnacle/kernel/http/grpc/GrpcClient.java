package io.binnacle.kernel.http.grpc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// Calls the methods of a gRPC service, at a Unix socket or by TCP. Thread-safe; blocks.
public final class GrpcClient {
  /// The names of gRPC's statuses by their numbers.
  private static final List<String> STATUSES =
      List.of(
          "OK",
          "Canceled",
          "Unknown",
          "InvalidArgument",
          "DeadlineExceeded",
          "NotFound",
          "AlreadyExists",
          "PermissionDenied",
          "ResourceExhausted",
          "FailedPrecondition",
          "Aborted",
          "OutOfRange",
          "Unimplemented",
          "Internal",
          "Unavailable",
          "DataLoss",
          "Unauthenticated");

  /// The compression flag and the length before each message.
  private static final int MESSAGE_HEAD = 5;

  private final SocketAddress address;
  private final Duration timeout;

  public GrpcClient(Path socket, Duration timeout) {
    this(UnixDomainSocketAddress.of(socket), timeout);
  }

  /// @param address a Unix socket, or a host and a port; the host is resolved at each call
  public GrpcClient(SocketAddress address, Duration timeout) {
    this.address = address;
    this.timeout = timeout;
  }

  /// Calls a method with one message, and returns the response.
  ///
  /// @param method such as `/v2.KeyManagementService/Status`
  public byte[] call(String method, byte[] message) throws GrpcException {
    AtomicBoolean late = new AtomicBoolean();
    try (SocketChannel channel = open()) {
      Thread guard = closeAfterTimeout(channel, late);
      try {
        // Connecting blocks while the service's backlog is full, so the timeout covers it too.
        var _ = channel.connect(resolve());
        Http2Call call = new Http2Call(channel);
        call.send(authority(), method, timeout, framed(message));
        return response(call.receive());
      } finally {
        guard.interrupt();
      }
    } catch (IOException | RuntimeException e) {
      if (late.get()) {
        throw new GrpcException("DeadlineExceeded", "context deadline exceeded", e);
      }
      String service = address instanceof InetSocketAddress ? authority() : address.toString();
      throw new GrpcException(
          "Unavailable", "cannot call the service at " + service + ": " + e.getMessage(), e);
    }
  }

  private SocketChannel open() throws IOException {
    return address instanceof InetSocketAddress
        ? SocketChannel.open().setOption(StandardSocketOptions.TCP_NODELAY, true)
        : SocketChannel.open(StandardProtocolFamily.UNIX);
  }

  private SocketAddress resolve() throws UnknownHostException {
    return address instanceof InetSocketAddress host
        ? new InetSocketAddress(InetAddress.getByName(host.getHostString()), host.getPort())
        : address;
  }

  private String authority() {
    return address instanceof InetSocketAddress host
        ? host.getHostString() + ":" + host.getPort()
        : "localhost";
  }

  /// Channels have no timeout of their own.
  private Thread closeAfterTimeout(SocketChannel channel, AtomicBoolean late) {
    return Thread.ofVirtual()
        .name("grpc-timeout")
        .start(
            () -> {
              try {
                Thread.sleep(timeout);
                late.set(true);
                channel.close();
              } catch (InterruptedException | IOException ended) {
                // The call has ended.
              }
            });
  }

  private static byte[] framed(byte[] message) {
    return ByteBuffer.allocate(MESSAGE_HEAD + message.length)
        .put((byte) 0)
        .putInt(message.length)
        .put(message)
        .array();
  }

  private static byte[] response(Http2Call.Response response) throws GrpcException {
    if (response.grpcStatus().isEmpty()) {
      throw new GrpcException(
          "Unknown", "the response has no grpc-status; its HTTP status is " + response.status());
    }
    int status = Integer.parseInt(response.grpcStatus());
    if (status != 0) {
      throw new GrpcException(
          status < STATUSES.size() ? STATUSES.get(status) : "Code(" + status + ")",
          response.grpcMessage());
    }
    ByteBuffer body = ByteBuffer.wrap(response.body().unsafeArray());
    if (body.remaining() < MESSAGE_HEAD || body.get() != 0 || body.getInt() != body.remaining()) {
      throw new GrpcException("Internal", "the response is not one uncompressed message");
    }
    byte[] message = new byte[body.remaining()];
    body.get(message);
    return message;
  }
}
