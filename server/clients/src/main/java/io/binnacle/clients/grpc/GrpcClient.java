package io.binnacle.clients.grpc;

import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;

/// Calls the methods of a gRPC service over a Unix socket or TCP. Thread-safe; blocks.
///
/// Each [#call] opens its own connection, so a client needs no closing when its configuration is
/// reloaded. For frequent calls, use [#connect].
public final class GrpcClient {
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
    try (GrpcConnection connection = connect()) {
      return connection.call(method, message);
    }
  }

  /// Returns at once; the first call connects.
  public GrpcConnection connect() throws GrpcException {
    NettyChannelBuilder builder = newChannel().usePlaintext().disableRetry().directExecutor();
    EventLoopGroup eventLoop = newEventLoop("grpc-client");
    return new GrpcConnection(
        builder.eventLoopGroup(eventLoop).build(), eventLoop, service(), timeout);
  }

  /// Starts a call in which both sides send messages, and which has no timeout. Returns at once.
  public GrpcStream stream(String method) throws GrpcException {
    ManagedChannel channel =
        newChannel()
            .usePlaintext()
            .disableRetry()
            .directExecutor()
            .eventLoopGroup(StreamThread.EVENT_LOOP)
            .build();
    return GrpcStream.start(
        channel, descriptor(method, MethodDescriptor.MethodType.BIDI_STREAMING), service());
  }

  /// Streams can be many and last for hours, so they share a thread, which the first one starts.
  private static final class StreamThread {
    static final EventLoopGroup EVENT_LOOP = newEventLoop("grpc-streams");

    private StreamThread() {}
  }

  private static EventLoopGroup newEventLoop(String name) {
    return new MultiThreadIoEventLoopGroup(
        1, new DefaultThreadFactory(name, /* daemon= */ true), NioIoHandler.newFactory());
  }

  private NettyChannelBuilder newChannel() throws GrpcException {
    if (address instanceof InetSocketAddress host) {
      return NettyChannelBuilder.forAddress(resolve(host))
          .channelType(NioSocketChannel.class)
          .overrideAuthority(service());
    }
    return NettyChannelBuilder.forAddress(address)
        .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
        // Unsets a TCP option, for which Netty would log a warning on every call.
        .withOption(ChannelOption.SO_KEEPALIVE, null)
        .overrideAuthority("localhost");
  }

  /// gRPC's own resolver needs Gson, which is not in the jar.
  private InetSocketAddress resolve(InetSocketAddress host) throws GrpcException {
    try {
      return new InetSocketAddress(InetAddress.getByName(host.getHostString()), host.getPort());
    } catch (UnknownHostException e) {
      throw GrpcException.unreachable(service(), e);
    }
  }

  private String service() {
    return address instanceof InetSocketAddress host
        ? host.getHostString() + ":" + host.getPort()
        : address.toString();
  }

  static MethodDescriptor<byte[], byte[]> descriptor(
      String method, MethodDescriptor.MethodType type) {
    return MethodDescriptor.newBuilder(new BytesMarshaller(), new BytesMarshaller())
        .setType(type)
        .setFullMethodName(method.substring(1))
        .build();
  }
}
