package io.binnacle.etcd.rpc.gateway;

import io.grpc.Attributes;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultLastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseEncoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves the requests of an HTTP/1 connection, one at a time. Confined to its event loop.
final class Http1Connection extends SimpleChannelInboundHandler<HttpObject> {
  private static final Logger LOG = LoggerFactory.getLogger(Http1Connection.class);

  /// As etcd: how long a client can take to send the head of its next request.
  static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);

  private final Gateway gateway;
  private final Channel channel;
  private final Attributes connection;
  private Future<?> idleTimeout;

  /// The request whose response has not been written yet.
  private @Nullable Exchange current;

  /// Whether input is ignored, and the connection closes after the current response.
  private boolean closing;

  private Http1Connection(Gateway gateway, Channel channel, Attributes connection) {
    this.gateway = gateway;
    this.channel = channel;
    this.connection = connection;
    this.idleTimeout = scheduleClose(channel);
  }

  static void install(Gateway gateway, Channel channel, Attributes connection) {
    channel
        .pipeline()
        .addLast(
            new FieldLimitingDecoder(),
            new HttpResponseEncoder(),
            new Http1Connection(gateway, channel, connection));
  }

  private static Future<?> scheduleClose(Channel channel) {
    Runnable close =
        () -> {
          var _ = channel.close();
        };
    return channel.eventLoop().schedule(close, IDLE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
    if (closing) {
      return;
    }
    if (message instanceof HttpRequest head) {
      begin(head);
    } else if (message.decoderResult().isFailure()) {
      disconnect();
    } else if (message instanceof HttpContent content && current != null) {
      Exchange.BodyListener body = current.body();
      body.onData(content.content().nioBuffer());
      if (content instanceof LastHttpContent) {
        body.onEnd();
      }
    }
  }

  private void begin(HttpRequest head) {
    if (current != null) {
      // A client that pipelines must repeat the requests that a closed connection did not answer.
      closing = true;
      return;
    }
    idleTimeout.cancel(false);
    Exchange exchange =
        new Exchange(
            channel,
            new GatewayRequest(
                head.method().name(),
                head.uri(),
                name -> Optional.ofNullable(head.headers().get(name)),
                connection),
            new Response(head));
    current = exchange;
    if (head.decoderResult().isFailure()) {
      closing = true;
      exchange.respond(GatewayResponse.text(400, "400 Bad Request"));
      return;
    }
    if (HttpUtil.is100ContinueExpected(head)) {
      var _ =
          channel.writeAndFlush(
              new DefaultFullHttpResponse(
                  HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
    }
    gateway.serve(exchange);
  }

  private void disconnect() {
    closing = true;
    var _ = channel.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    idleTimeout.cancel(false);
    if (current != null) {
      current.close();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.atDebug().setCause(cause).log("closing an HTTP connection to the etcd endpoint");
    disconnect();
  }

  private final class Response implements Exchange.Transport {
    private final boolean isHttp10;
    private final boolean keepAlive;

    Response(HttpRequest head) {
      this.isHttp10 = head.protocolVersion().equals(HttpVersion.HTTP_1_0);
      this.keepAlive = !isHttp10 && HttpUtil.isKeepAlive(head);
    }

    @Override
    public void writeHead(int status, Map<String, String> headers) {
      var head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
      headers.forEach(head.headers()::set);
      HttpUtil.setKeepAlive(head, keepAlive && !closing);
      if (!isHttp10 && !HttpUtil.isContentLengthSet(head)) {
        HttpUtil.setTransferEncodingChunked(head, true);
      }
      var _ = channel.write(head);
    }

    @Override
    public ChannelFuture write(ByteBuf data, boolean isLast) {
      return channel.writeAndFlush(
          isLast ? new DefaultLastHttpContent(data) : new DefaultHttpContent(data));
    }

    @Override
    public void completed() {
      current = null;
      if (closing || !keepAlive) {
        disconnect();
      } else {
        idleTimeout = scheduleClose(channel);
      }
    }

    @Override
    public void abort() {
      disconnect();
    }
  }
}
