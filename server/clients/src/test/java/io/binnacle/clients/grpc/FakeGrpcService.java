package io.binnacle.clients.grpc;

import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A gRPC service on a Unix socket that passes every call to one handler.
public final class FakeGrpcService implements AutoCloseable {
  private static final EventLoopGroup EVENT_LOOP =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("fake-grpc", /* daemon= */ true), NioIoHandler.newFactory());

  /// Not in the usual temporary directory of tests: the path of a socket must be short.
  private final Path socket = Files.createTempDirectory("grpc").resolve("s");

  private final Handler handler;
  private Server server;

  /// Returns the response messages of a call, or throws its status.
  public interface Handler {
    List<byte[]> handle(String method, byte[] request) throws Exception;
  }

  public FakeGrpcService(Handler handler) throws IOException {
    this.handler = handler;
    server = listen();
  }

  /// Ends all connections, and removes the socket.
  public void stop() throws IOException, InterruptedException {
    server.shutdownNow().awaitTermination();
    Files.deleteIfExists(socket);
  }

  public void startAgain() throws IOException {
    server = listen();
  }

  private Server listen() throws IOException {
    return NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
        .channelType(NioServerDomainSocketChannel.class)
        .withChildOption(ChannelOption.SO_KEEPALIVE, null)
        .bossEventLoopGroup(EVENT_LOOP)
        .workerEventLoopGroup(EVENT_LOOP)
        .fallbackHandlerRegistry(new AllMethods(handler))
        .build()
        .start();
  }

  public Path socket() {
    return socket;
  }

  @Override
  public void close() throws IOException {
    server.shutdownNow();
    Files.deleteIfExists(socket);
    Files.delete(socket.getParent());
  }

  private static final class AllMethods extends HandlerRegistry {
    private final Handler handler;

    AllMethods(Handler handler) {
      this.handler = handler;
    }

    @Override
    public ServerMethodDefinition<byte[], byte[]> lookupMethod(
        String method, @Nullable String authority) {
      return ServerMethodDefinition.create(
          MethodDescriptor.newBuilder(new BytesMarshaller(), new BytesMarshaller())
              .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
              .setFullMethodName(method)
              .build(),
          (call, _) -> {
            call.request(1);
            return new ServerCall.Listener<>() {
              @Override
              public void onMessage(byte[] request) {
                respond(call, "/" + method, request);
              }
            };
          });
    }

    private void respond(ServerCall<byte[], byte[]> call, String method, byte[] request) {
      try {
        List<byte[]> messages = handler.handle(method, request);
        call.sendHeaders(new Metadata());
        messages.forEach(call::sendMessage);
        call.close(Status.OK, new Metadata());
      } catch (Exception e) {
        call.close(Status.fromThrowable(e), new Metadata());
      }
    }
  }
}
