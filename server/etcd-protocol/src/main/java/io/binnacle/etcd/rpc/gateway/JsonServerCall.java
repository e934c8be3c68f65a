package io.binnacle.etcd.rpc.gateway;

import com.google.protobuf.MessageLite;
import io.binnacle.etcd.json.FieldType;
import io.binnacle.etcd.json.JsonResponses;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufOutputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/// A gRPC call whose responses go to an HTTP client as JSON. A stream has one line per response.
/// Thread-safe.
///
/// @param <Q> the type of the requests
/// @param <R> the type of the responses
final class JsonServerCall<Q, R> extends ServerCall<Q, R> {
  private static final Map<String, String> HEADERS =
      Map.of("content-type", "application/json", "grpc-metadata-content-type", "application/grpc");

  private final Exchange exchange;
  private final MethodDescriptor<Q, R> method;
  private final FieldType.Message responseType;
  private final IntConsumer onDemand;
  private final Runnable onReady;
  private final AtomicLong unsentBytes = new AtomicLong();
  private volatile int readyThreshold = 32 << 10;
  private volatile boolean cancelled;

  /// Both callbacks run on the event loop.
  JsonServerCall(
      Exchange exchange,
      MethodDescriptor<Q, R> method,
      FieldType.Message responseType,
      IntConsumer onDemand,
      Runnable onReady) {
    this.exchange = exchange;
    this.method = method;
    this.responseType = responseType;
    this.onDemand = onDemand;
    this.onReady = onReady;
  }

  @Override
  public void request(int count) {
    exchange.execute(() -> onDemand.accept(count));
  }

  /// The head waits for the first response, because an error changes the HTTP status.
  @Override
  public void sendHeaders(Metadata headers) {}

  @Override
  public void sendMessage(R response) {
    ByteBuf json = encode((MessageLite) response);
    int size = json.readableBytes();
    unsentBytes.addAndGet(size);
    Runnable written =
        () -> {
          unsentBytes.addAndGet(-size);
          onReady.run();
        };
    Runnable write =
        isStream()
            ? () -> exchange.stream(HEADERS, json, written)
            : () -> exchange.respond(200, HEADERS, json);
    if (!exchange.execute(write)) {
      json.release();
    }
  }

  private ByteBuf encode(MessageLite response) {
    ByteBuf json = exchange.newBuffer();
    try {
      try (OutputStream out = new BufferedOutputStream(new ByteBufOutputStream(json))) {
        out.write((isStream() ? "{\"result\":" : "").getBytes(StandardCharsets.UTF_8));
        JsonResponses.write(response.toByteString(), responseType, out);
        out.write((isStream() ? "}\n" : "").getBytes(StandardCharsets.UTF_8));
      }
      return json.retain();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      json.release();
    }
  }

  /// Has no effect after the response of a call that is not a stream.
  @Override
  public void close(Status status, Metadata trailers) {
    GatewayResponse last;
    if (status.isOk()) {
      last = new GatewayResponse(200, Map.of(), "");
    } else {
      last = isStream() ? GatewayResponse.streamError(status) : GatewayResponse.error(status);
    }
    exchange.execute(() -> exchange.respond(last));
  }

  private boolean isStream() {
    return !method.getType().serverSendsOneMessage();
  }

  @Override
  public void setOnReadyThreshold(int bytes) {
    readyThreshold = bytes;
  }

  @Override
  public boolean isReady() {
    return unsentBytes.get() < readyThreshold;
  }

  void markCancelled() {
    cancelled = true;
  }

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public Attributes getAttributes() {
    return exchange.request().connection();
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }
}
