package io.binnacle.etcd.rpc.gateway;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/// One request and its response. Confined to the connection's event loop, except for [#execute] and
/// [#newBuffer].
final class Exchange {
  /// How long a client can take to read a response, or one message of a stream.
  static final Duration WRITE_TIMEOUT = Duration.ofMinutes(5);

  /// Writes a response in one version of HTTP.
  interface Transport {
    void writeHead(int status, Map<String, String> headers);

    /// Writes and flushes a part of the body, and releases it.
    ChannelFuture write(ByteBuf data, boolean isLast);

    /// Called when the whole response has been written.
    void completed();

    /// Breaks off the response.
    void abort();
  }

  /// Receives the request's body. Without one, the body is discarded.
  interface BodyListener {
    default void onData(ByteBuffer data) {}

    default void onEnd() {}
  }

  private final Channel channel;
  private final GatewayRequest request;
  private final Transport transport;
  private final List<Runnable> closeActions = new ArrayList<>();
  private BodyListener body = new BodyListener() {};
  private boolean responseStarted;
  private boolean responseEnded;
  private boolean closed;

  Exchange(Channel channel, GatewayRequest request, Transport transport) {
    this.channel = channel;
    this.request = request;
    this.transport = transport;
  }

  GatewayRequest request() {
    return request;
  }

  BodyListener body() {
    return body;
  }

  void readBody(BodyListener listener) {
    body = listener;
  }

  /// Runs an action when the response has been written, or the client has gone.
  void onClose(Runnable action) {
    closeActions.add(action);
  }

  /// Runs an action on the event loop. Any thread can call it.
  ///
  /// @return false if the server has stopped
  boolean execute(Runnable action) {
    try {
      channel.eventLoop().execute(action);
      return true;
    } catch (RejectedExecutionException stopped) {
      return false;
    }
  }

  Future<?> schedule(Duration delay, Runnable action) {
    return channel.eventLoop().schedule(action, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /// Returns a buffer that grows without copying.
  ByteBuf newBuffer() {
    return channel.alloc().compositeDirectBuffer(Integer.MAX_VALUE);
  }

  /// Sends a whole response. If a stream has started, sends the body as its last part.
  void respond(GatewayResponse response) {
    ByteBuf data = Unpooled.wrappedBuffer(response.body().getBytes(StandardCharsets.UTF_8));
    respond(response.status(), response.headers(), data);
  }

  void respond(int status, Map<String, String> headers, ByteBuf data) {
    if (responseEnded) {
      data.release();
      return;
    }
    responseEnded = true;
    Map<String, String> withLength = new HashMap<>(headers);
    withLength.put("content-length", Integer.toString(data.readableBytes()));
    start(status, withLength);
    if (request.method().equals("HEAD")) {
      data.skipBytes(data.readableBytes());
    }
    write(
        data,
        /* isLast= */ true,
        () -> {
          close();
          transport.completed();
        });
  }

  /// Sends a part of a successful response whose length is unknown.
  ///
  /// @param written runs when the part has left the server's buffers
  void stream(Map<String, String> headers, ByteBuf data, Runnable written) {
    if (responseEnded) {
      data.release();
      return;
    }
    start(200, headers);
    write(data, /* isLast= */ false, written);
  }

  private void start(int status, Map<String, String> headers) {
    if (!responseStarted) {
      responseStarted = true;
      transport.writeHead(status, headers);
    }
  }

  private void write(ByteBuf data, boolean isLast, Runnable written) {
    ChannelFuture result = transport.write(data, isLast);
    if (!result.isDone()) {
      Future<?> timeout = schedule(WRITE_TIMEOUT, this::abort);
      var _ = result.addListener(_ -> timeout.cancel(false));
    }
    var _ =
        result.addListener(
            _ -> {
              if (result.isSuccess()) {
                written.run();
              } else {
                abort();
              }
            });
  }

  private void abort() {
    if (!closed) {
      close();
      transport.abort();
    }
  }

  void close() {
    if (!closed) {
      closed = true;
      responseEnded = true;
      closeActions.forEach(Runnable::run);
    }
  }
}
