package io.binnacle.clients.grpc;

import io.binnacle.spi.storage.Deadline;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// A connection to a gRPC service, with its own thread, for calls with one message. It connects at
/// the first call, and again after the service has gone. Thread-safe; blocks.
public final class GrpcConnection implements AutoCloseable {
  /// Added to the timeout of the process' first call, which loads gRPC and Netty. That can take two
  /// seconds on a busy machine, and is not the service's fault.
  private static final Duration CLASS_LOADING_TIME = Duration.ofSeconds(3);

  private static final AtomicBoolean IS_LOADED = new AtomicBoolean();

  private static final Duration RECONNECT_PAUSE = Duration.ofMillis(100);

  private final ManagedChannel channel;
  private final EventLoopGroup eventLoop;
  private final String service;
  private final Duration timeout;

  GrpcConnection(
      ManagedChannel channel, EventLoopGroup eventLoop, String service, Duration timeout) {
    this.channel = channel;
    this.eventLoop = eventLoop;
    this.service = service;
    this.timeout = timeout;
  }

  /// Fails at once if the service cannot be reached.
  byte[] call(String method, byte[] message) throws GrpcException {
    return call(method, message, newDeadline());
  }

  /// Waits until the timeout for a service that is restarting. A call that the restart has cut off
  /// is sent again, so the method must be safe to repeat.
  ///
  /// gRPC's own wait would add its reconnect backoff, which grows to two minutes.
  public byte[] callWhenReachable(String method, byte[] message) throws GrpcException {
    Deadline deadline = newDeadline();
    while (true) {
      try {
        return call(method, message, deadline);
      } catch (GrpcException e) {
        boolean hasTime = deadline.remaining().compareTo(RECONNECT_PAUSE.multipliedBy(2)) > 0;
        if (!e.isUnreachable() || !hasTime || channel.isShutdown()) {
          throw e;
        }
        channel.resetConnectBackoff();
        pause();
      }
    }
  }

  private static void pause() throws GrpcException {
    try {
      Thread.sleep(RECONNECT_PAUSE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new GrpcException("Canceled", "context canceled", e);
    }
  }

  private Deadline newDeadline() {
    return Deadline.after(IS_LOADED.get() ? timeout : timeout.plus(CLASS_LOADING_TIME));
  }

  private byte[] call(String method, byte[] message, Deadline deadline) throws GrpcException {
    try {
      ClientCall<byte[], byte[]> call =
          channel.newCall(
              GrpcClient.descriptor(method, MethodDescriptor.MethodType.UNARY),
              CallOptions.DEFAULT.withDeadlineAfter(deadline.remaining()));
      UnaryResponse response = new UnaryResponse(service);
      call.start(response, new Metadata());
      // One more than expected, so that a second message is an error and not a timeout.
      call.request(2);
      call.sendMessage(message);
      call.halfClose();
      return response.await();
    } finally {
      IS_LOADED.set(true);
    }
  }

  /// The channel needs its event loop until it has terminated.
  @Override
  public void close() {
    try {
      channel.shutdownNow().awaitTermination(1, TimeUnit.SECONDS);
      var _ = eventLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      // The default quiet period lets the channel finish.
      var _ = eventLoop.shutdownGracefully();
    }
  }
}
