package io.binnacle.etcd.rpc.gateway;

import io.grpc.Attributes;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Takes the streams that are not gRPC calls out of gRPC's HTTP/2 connection. The choice is made
/// per stream because curl and gRPC clients negotiate the same protocol, and a proxy can send both
/// kinds on one connection. Confined to the connection's event loop.
final class Http2Streams extends Http2FrameListenerDecorator {
  private final Gateway gateway;
  private final Http2ConnectionHandler http2;
  private final Attributes connection;
  private final Http2Connection.PropertyKey exchangeKey;
  private final Http2Connection.PropertyKey timeoutKey;
  private int lastStreamId;

  private Http2Streams(Gateway gateway, Http2ConnectionHandler http2, Attributes connection) {
    super(http2.decoder().frameListener());
    this.gateway = gateway;
    this.http2 = http2;
    this.connection = connection;
    this.exchangeKey = http2.connection().newKey();
    this.timeoutKey = http2.connection().newKey();
  }

  static void install(Gateway gateway, Http2ConnectionHandler http2, Attributes connection) {
    Http2Streams streams = new Http2Streams(gateway, http2, connection);
    http2.decoder().frameListener(streams);
    http2
        .connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onStreamClosed(Http2Stream stream) {
                streams.closed(stream);
              }
            });
  }

  /// Netty's decoder calls this overload for all headers, with or without a priority.
  @Override
  public void onHeadersRead(
      ChannelHandlerContext context,
      int id,
      Http2Headers headers,
      int dependency,
      short weight,
      boolean exclusive,
      int padding,
      boolean endOfStream)
      throws Http2Exception {
    boolean isTrailers = id <= lastStreamId;
    lastStreamId = Math.max(id, lastStreamId);
    Exchange exchange = exchange(id);
    if (exchange == null) {
      if (isTrailers || isGrpc(headers)) {
        super.onHeadersRead(
            context, id, headers, dependency, weight, exclusive, padding, endOfStream);
        return;
      }
      Http2Stream stream = http2.connection().stream(id);
      exchange = new Exchange(context.channel(), request(headers), new Response(context, stream));
      stream.setProperty(exchangeKey, exchange);
      gateway.serve(exchange);
    }
    if (endOfStream) {
      exchange.body().onEnd();
    }
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean endOfStream)
      throws Http2Exception {
    Exchange exchange = exchange(id);
    if (exchange == null) {
      return super.onDataRead(context, id, data, padding, endOfStream);
    }
    exchange.body().onData(data.nioBuffer());
    if (endOfStream) {
      exchange.body().onEnd();
    }
    return data.readableBytes() + padding;
  }

  private void closed(Http2Stream stream) {
    if (stream.getProperty(exchangeKey) instanceof Exchange exchange) {
      exchange.close();
    }
    if (stream.getProperty(timeoutKey) instanceof Future<?> timeout) {
      timeout.cancel(false);
    }
  }

  private @Nullable Exchange exchange(int id) {
    Http2Stream stream = http2.connection().stream(id);
    return stream == null ? null : stream.getProperty(exchangeKey);
  }

  private static boolean isGrpc(Http2Headers headers) {
    String prefix = "application/grpc";
    return header(headers, "content-type")
        .filter(type -> type.regionMatches(/* ignoreCase= */ true, 0, prefix, 0, prefix.length()))
        .isPresent();
  }

  private GatewayRequest request(Http2Headers headers) {
    return new GatewayRequest(
        Objects.toString(headers.method(), ""),
        Objects.toString(headers.path(), ""),
        name ->
            name.equals("host") && headers.authority() != null
                ? Optional.of(headers.authority().toString())
                : header(headers, name),
        connection);
  }

  private static Optional<String> header(Http2Headers headers, String name) {
    return Optional.ofNullable(headers.get(AsciiString.of(name))).map(CharSequence::toString);
  }

  private final class Response implements Exchange.Transport {
    private final ChannelHandlerContext context;
    private final Http2Stream stream;

    Response(ChannelHandlerContext context, Http2Stream stream) {
      this.context = context;
      this.stream = stream;
    }

    @Override
    public void writeHead(int status, Map<String, String> headers) {
      Http2Headers head = new DefaultHttp2Headers().status(Integer.toString(status));
      headers.forEach(head::set);
      var _ =
          http2
              .encoder()
              .writeHeaders(
                  context, stream.id(), head, 0, /* endStream= */ false, context.newPromise());
    }

    @Override
    public ChannelFuture write(ByteBuf data, boolean isLast) {
      ChannelFuture result =
          http2.encoder().writeData(context, stream.id(), data, 0, isLast, context.newPromise());
      context.channel().flush();
      return result;
    }

    /// A client that is still sending gets time to finish, because curl and the JDK's client
    /// discard the response if the stream is reset.
    @Override
    public void completed() {
      if (stream.state().remoteSideOpen()) {
        Future<?> timeout =
            context
                .executor()
                .schedule(
                    this::abort, JsonRequestReader.READ_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        stream.setProperty(timeoutKey, timeout);
      }
    }

    @Override
    public void abort() {
      if (context.channel().isWritable()) {
        var _ =
            http2.resetStream(context, stream.id(), Http2Error.CANCEL.code(), context.newPromise());
        context.channel().flush();
      } else {
        // The client has stopped reading the whole connection, so a reset would only be queued.
        var _ = context.close();
      }
    }
  }
}
