package io.binnacle.etcd.rpc.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import io.binnacle.testing.Tier;
import io.grpc.Attributes;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The timeouts and shared limits at their real sizes, on in-memory connections with their own
/// clocks. The only method is a watch that counts requests and never responds.
@Tag(Tier.FULL)
class GatewayLimitsTest {
  private static final String WATCH = "POST /v3/watch HTTP/1.1\r\nContent-Length: 9999999\r\n\r\n";
  private static final String UNKNOWN = "GET /unknown HTTP/1.1\r\n\r\n";

  private final List<EmbeddedChannel> channels = new ArrayList<>();
  private final Queue<Runnable> decoder = new ArrayDeque<>();
  private final List<String> received = new ArrayList<>();
  private final Gateway gateway =
      new Gateway(List.of(silentWatch()), Map.of(), List.of(), decoder::add);

  private ServerServiceDefinition silentWatch() {
    var empty = ProtoLiteUtils.marshaller(Empty.getDefaultInstance());
    return ServerServiceDefinition.builder("etcdserverpb.Watch")
        .addMethod(
            MethodDescriptor.newBuilder(empty, empty)
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .setFullMethodName("etcdserverpb.Watch/Watch")
                .build(),
            (call, _) -> {
              call.request(100);
              return new ServerCall.Listener<>() {
                @Override
                public void onMessage(Empty request) {
                  received.add(request.getSerializedSize() == 0 ? "empty" : "progress");
                }

                @Override
                public void onHalfClose() {
                  received.add("end");
                }
              };
            })
        .build();
  }

  @AfterEach
  void disconnect() {
    channels.forEach(EmbeddedChannel::finishAndReleaseAll);
  }

  private EmbeddedChannel connect(String input) {
    EmbeddedChannel channel = new EmbeddedChannel();
    channels.add(channel);
    channel.freezeTime();
    gateway.serveHttp1(channel, Attributes.EMPTY);
    send(channel, input);
    return channel;
  }

  private static void send(EmbeddedChannel channel, String input) {
    channel.writeInbound(Unpooled.wrappedBuffer(input.getBytes(UTF_8)));
  }

  private static String output(EmbeddedChannel channel) {
    StringBuilder output = new StringBuilder();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      output.append(part.toString(UTF_8));
      part.release();
    }
    return output.toString();
  }

  private static void pass(EmbeddedChannel channel, Duration time) {
    channel.advanceTimeBy(time.toNanos(), TimeUnit.NANOSECONDS);
    channel.runPendingTasks();
  }

  @Test
  void aSlowHeadOrAnIdleConnectionIsClosed() {
    for (String input : List.of("POST /v3/wat", UNKNOWN)) {
      EmbeddedChannel channel = connect(input);
      pass(channel, Http1Connection.IDLE_TIMEOUT.minusSeconds(1));
      send(channel, "ch");
      assertThat(channel.isOpen()).isTrue();
      pass(channel, Duration.ofSeconds(1));
      assertThat(channel.isOpen()).isFalse();
    }
  }

  @Test
  void theFieldsOfEachRequestAreLimited() {
    String head = "GET /unknown HTTP/1.1\r\n" + "x:y\r\n".repeat(FieldLimitingDecoder.MAX_FIELDS);
    EmbeddedChannel channel = connect(head + "\r\n");
    assertThat(output(channel)).startsWith("HTTP/1.1 404");
    send(channel, head + "\r\n");
    assertThat(output(channel)).startsWith("HTTP/1.1 404");
    send(channel, head + "x:y\r\n");
    assertThat(output(channel)).startsWith("HTTP/1.1 400");
  }

  @Test
  void aStreamCanBeIdleButAMessageCannotBeSlow() {
    EmbeddedChannel channel = connect(WATCH + "{}\n");
    pass(channel, Duration.ofDays(1));
    send(channel, "{");
    pass(channel, JsonRequestReader.READ_TIMEOUT.minusSeconds(1));
    send(channel, " ");
    assertThat(output(channel)).isEmpty();
    pass(channel, Duration.ofSeconds(1));
    assertThat(output(channel)).startsWith("HTTP/1.1 504").contains("timed out reading");
  }

  @Test
  void aClientThatDoesNotReadIsDisconnected() {
    EmbeddedChannel channel = connect("");
    channel
        .pipeline()
        .addFirst(
            new ChannelOutboundHandlerAdapter() {
              @Override
              public void write(ChannelHandlerContext context, Object data, ChannelPromise never) {
                ReferenceCountUtil.release(data);
              }
            });
    send(channel, UNKNOWN);
    pass(channel, Exchange.WRITE_TIMEOUT.minusSeconds(1));
    assertThat(channel.isOpen()).isTrue();
    pass(channel, Duration.ofSeconds(1));
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void openStreamsAreLimited() {
    for (int i = 0; i < Gateway.MAX_REQUESTS; i++) {
      connect(WATCH);
    }
    assertThat(output(connect(UNKNOWN))).startsWith("HTTP/1.1 429");
    channels.getFirst().finishAndReleaseAll();
    assertThat(output(connect(UNKNOWN))).startsWith("HTTP/1.1 404");
  }

  private static String largeMessage(int bytes) {
    return "{\"progress_request\": {}" + " ".repeat(bytes) + "}";
  }

  @Test
  void aLargeMessageDelaysOnlyItsOwnStream() {
    String body = largeMessage(JsonRequestReader.MAX_INLINE_BYTES) + "{}";
    EmbeddedChannel large =
        connect(WATCH.replace("9999999", Integer.toString(body.length())) + body);
    pass(large, JsonRequestReader.READ_TIMEOUT);
    assertThat(received).isEmpty();

    connect(WATCH + "{}");
    assertThat(received).containsExactly("empty");

    decoder.remove().run();
    large.runPendingTasks();
    assertThat(received).containsExactly("empty", "progress", "empty", "end");
  }

  @Test
  void aLargeMalformedMessageIsRejected() {
    EmbeddedChannel channel =
        connect(WATCH + "{" + "x".repeat(JsonRequestReader.MAX_INLINE_BYTES) + "}");
    decoder.remove().run();
    channel.runPendingTasks();
    assertThat(output(channel)).startsWith("HTTP/1.1 400");
  }

  @Test
  void messagesThatWaitForTheDecoderCountEvenIfTheirClientsHaveGone() {
    int bytes = JsonRequestReader.MAX_JSON_BYTES / 2;
    String request = WATCH + largeMessage(bytes);
    while (output(connect(request)).isEmpty()) {
      assertThat(channels.size()).isLessThanOrEqualTo(Gateway.MAX_BUFFERED_BYTES / bytes);
      var _ = channels.getLast().close();
    }

    decoder.forEach(Runnable::run);
    channels.forEach(EmbeddedChannel::runPendingTasks);
    assertThat(received).isEmpty();
    assertThat(output(connect(request))).isEmpty();
  }

  @Test
  void incompleteMessagesShareALimit() {
    int bytes = JsonRequestReader.MAX_JSON_BYTES / 2;
    String incomplete = WATCH + "{" + " ".repeat(bytes - 1);
    String rejection = "";
    while (rejection.isEmpty()) {
      assertThat(channels.size()).isLessThanOrEqualTo(Gateway.MAX_BUFFERED_BYTES / bytes);
      rejection = output(connect(incomplete));
    }
    assertThat(rejection).startsWith("HTTP/1.1 429");
    channels.getFirst().finishAndReleaseAll();
    assertThat(output(connect(incomplete))).isEmpty();
  }
}
