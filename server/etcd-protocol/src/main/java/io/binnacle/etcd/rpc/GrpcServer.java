package io.binnacle.etcd.rpc;

import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.spi.Meters;
import io.binnacle.spi.storage.Deadline;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// Serves gRPC over TLS to clients with a certificate. Thread-safe.
public final class GrpcServer implements AutoCloseable {
  /// As etcd: the largest request, and half a megabyte for what comes with it.
  private static final int MAX_MESSAGE_BYTES = 2 << 20;

  /// As etcd: clients may ping this often.
  private static final Duration MIN_PING_INTERVAL = Duration.ofSeconds(5);

  /// How long a stream of a client that requires a leader lasts without one: an election takes
  /// less.
  private static final Duration LEADERLESS_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration LEADER_CHECK_INTERVAL = Duration.ofMillis(250);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  private final Server server;
  private final EventLoopGroup eventLoops;
  private final CallRunner calls;
  private final BooleanSupplier hasLeader;

  private GrpcServer(
      Server server, EventLoopGroup eventLoops, CallRunner calls, BooleanSupplier hasLeader) {
    this.server = server;
    this.eventLoops = eventLoops;
    this.calls = calls;
    this.hasLeader = hasLeader;
  }

  /// @throws IOException if it cannot listen at the address
  public static GrpcServer start(
      InetSocketAddress address,
      SSLContext tls,
      List<Service> services,
      BooleanSupplier hasLeader,
      Meters meters)
      throws IOException {
    GrpcLogging.redirect();
    CallRunner calls = new CallRunner(hasLeader, meters);
    // These threads only decrypt and decode; the other processors run the calls and the store.
    int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    EventLoopGroup eventLoops =
        new MultiThreadIoEventLoopGroup(
            threads,
            new DefaultThreadFactory("etcd-io", /* daemon= */ true),
            NioIoHandler.newFactory());
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(address)
            .channelType(NioServerSocketChannel.class)
            .bossEventLoopGroup(eventLoops)
            .workerEventLoopGroup(eventLoops)
            .sslContext(http2(tls))
            .directExecutor()
            .addTransportFilter(new CallerFilter())
            .maxInboundMessageSize(MAX_MESSAGE_BYTES)
            .permitKeepAliveTime(MIN_PING_INTERVAL.toSeconds(), TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true);
    services.forEach(service -> builder.addService(calls.define(service)));
    try {
      return new GrpcServer(builder.build().start(), eventLoops, calls, hasLeader);
    } catch (IOException e) {
      stop(eventLoops);
      throw e;
    }
  }

  private static JdkSslContext http2(SSLContext tls) {
    return new JdkSslContext(
        tls,
        /* isClient= */ false,
        /* ciphers= */ null,
        IdentityCipherSuiteFilter.INSTANCE,
        new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            "h2"),
        ClientAuth.REQUIRE,
        new String[] {"TLSv1.3", "TLSv1.2"},
        /* startTls= */ false);
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) server.getListenSockets().getFirst();
  }

  /// Until interrupted, ends the streams of clients that would rather go to another member than
  /// stay with one that is cut off.
  public void monitorLeader() throws InterruptedException {
    Deadline patience = Deadline.after(LEADERLESS_TIMEOUT);
    while (true) {
      Thread.sleep(LEADER_CHECK_INTERVAL);
      if (hasLeader.getAsBoolean()) {
        patience = Deadline.after(LEADERLESS_TIMEOUT);
      } else if (patience.passed()) {
        calls.endStreamsThatRequireLeader();
      }
    }
  }

  /// Ends all streams, and gives other calls a moment to finish.
  @Override
  public void close() {
    server.shutdown();
    calls.endStreams(EtcdError.STOPPED.status());
    try {
      server.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    server.shutdownNow();
    stop(eventLoops);
  }

  private static void stop(EventLoopGroup eventLoops) {
    eventLoops
        .shutdownGracefully(0, STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(STOP_TIMEOUT.toMillis());
  }

  /// Reads the client's certificate once for each connection.
  private static final class CallerFilter extends ServerTransportFilter {
    @Override
    public Attributes transportReady(Attributes connection) {
      SSLSession session = Objects.requireNonNull(connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
      try {
        return connection.toBuilder().set(CallRunner.CALLER, ClientIdentity.of(session)).build();
      } catch (SSLPeerUnverifiedException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
