package io.binnacle.etcd.rpc.gateway;

import com.google.protobuf.ByteString;
import io.binnacle.apimachinery.codec.HeapSize;
import io.binnacle.etcd.json.GatewaySchema;
import io.binnacle.etcd.json.JsonFrames;
import io.binnacle.etcd.json.JsonRequests;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Reads the JSON requests of a call from an HTTP body, and passes them to a gRPC handler when the
/// handler is ready for them. Confined to the connection's event loop.
///
/// @param <Q> the type of the requests
/// @param <R> the type of the responses
final class JsonRequestReader<Q, R> implements Exchange.BodyListener {
  /// Leaves room for a message of the largest size in base64.
  static final int MAX_JSON_BYTES = 2 * Gateway.MAX_MESSAGE_BYTES;

  /// More than the largest valid transaction has. Decoding a million takes seconds.
  static final int MAX_VALUES = 100_000;

  /// How long a client can take to send a request, or one message of a stream.
  static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

  /// Messages up to this size are decoded on the event loop, so they never wait for large ones.
  static final int MAX_INLINE_BYTES = 8 << 10;

  private final Exchange exchange;
  private final GatewaySchema.Route route;
  private final ServerMethodDefinition<Q, R> method;
  private final Semaphore bufferedBytes;
  private final Executor decoder;
  private final JsonFrames frames = new JsonFrames();
  private final JsonServerCall<Q, R> call;
  private ServerCall.Listener<Q> listener = new ServerCall.Listener<>() {};
  private @Nullable Future<?> readTimeout;
  private int reservedBytes;

  /// The size of the message that is with the decoder, or 0. It stays reserved even if the client
  /// has gone, so that the decoder's queue is limited too.
  private int decodingBytes;

  /// How many more messages the handler has requested.
  private int demand;

  private boolean hasDelivered;
  private boolean bodyEnded;
  private boolean inputClosed;

  private JsonRequestReader(
      Exchange exchange,
      GatewaySchema.Route route,
      ServerMethodDefinition<Q, R> method,
      Semaphore bufferedBytes,
      Executor decoder) {
    this.decoder = decoder;
    this.exchange = exchange;
    this.route = route;
    this.method = method;
    this.bufferedBytes = bufferedBytes;
    this.call =
        new JsonServerCall<>(
            exchange,
            method.getMethodDescriptor(),
            route.response(),
            this::onDemand,
            () -> listener.onReady());
  }

  /// @param bufferedBytes has a permit for each byte that the call can buffer
  static <Q, R> void startCall(
      Exchange exchange,
      GatewaySchema.Route route,
      ServerMethodDefinition<Q, R> method,
      Metadata metadata,
      Semaphore bufferedBytes,
      Executor decoder) {
    JsonRequestReader<Q, R> json =
        new JsonRequestReader<>(exchange, route, method, bufferedBytes, decoder);
    exchange.readBody(json);
    exchange.onClose(json::cancel);
    json.listener = method.getServerCallHandler().startCall(json.call, metadata);
    json.advance();
  }

  @Override
  public void onData(ByteBuffer data) {
    if (inputClosed) {
      return;
    }
    if (data.remaining() > MAX_JSON_BYTES - frames.size()) {
      fail(
          Status.RESOURCE_EXHAUSTED.withDescription(
              "the JSON request is larger than " + MAX_JSON_BYTES + " bytes"));
      return;
    }
    frames.append(data);
    advance();
  }

  @Override
  public void onEnd() {
    bodyEnded = true;
    advance();
  }

  private void onDemand(int count) {
    demand += count;
    advance();
  }

  private boolean takesOneRequest() {
    return method.getMethodDescriptor().getType().clientSendsOneMessage();
  }

  private void advance() {
    if (inputClosed) {
      return;
    }
    try {
      if (takesOneRequest()) {
        deliverOnlyRequest();
      } else {
        deliverStream();
      }
    } catch (EtcdException e) {
      reject(e);
    }
    if (inputClosed) {
      return;
    }
    if (!reserve(frames.capacity() + decodingBytes)) {
      fail(EtcdError.TOO_MANY_REQUESTS.status());
    } else if (readTimeout == null && decodingBytes == 0 && (!hasDelivered || frames.size() > 0)) {
      Status timedOut = Status.DEADLINE_EXCEEDED.withDescription("timed out reading the request");
      readTimeout = exchange.schedule(READ_TIMEOUT, () -> fail(timedOut));
    }
  }

  /// As in etcd, an empty body is an empty message, and what follows the first object is ignored.
  private void deliverOnlyRequest() throws EtcdException {
    if (bodyEnded && canDeliver()) {
      deliver(frames.next(bodyEnded).orElseGet(() -> new byte[] {'{', '}'}));
    }
  }

  private void deliverStream() throws EtcdException {
    while (canDeliver()) {
      Optional<byte[]> frame = frames.next(bodyEnded);
      if (frame.isEmpty()) {
        break;
      }
      deliver(frame.get());
    }
    if (bodyEnded && frames.size() == 0 && decodingBytes == 0 && !inputClosed) {
      halfClose();
    }
  }

  private void deliver(byte[] json) throws EtcdException {
    stopReadTimeout();
    if (json.length <= MAX_INLINE_BYTES) {
      accept(decode(json));
    } else if (reserve(frames.capacity() + json.length)) {
      decodingBytes = json.length;
      decoder.execute(() -> decodeAndResume(json));
    } else {
      fail(EtcdError.TOO_MANY_REQUESTS.status());
    }
  }

  /// Runs on the decoder's thread.
  private void decodeAndResume(byte[] json) {
    // Also resumes after an unexpected exception, which the thread then reports.
    Runnable outcome = () -> fail(Status.INTERNAL.withDescription("cannot decode the request"));
    try {
      if (!call.isCancelled()) {
        Q request = decode(json);
        outcome = () -> accept(request);
      }
    } catch (EtcdException e) {
      outcome = () -> reject(e);
    } finally {
      Runnable next = outcome;
      exchange.execute(() -> resume(next));
    }
  }

  private void resume(Runnable outcome) {
    decodingBytes = 0;
    reserve(frames.capacity());
    if (!inputClosed) {
      outcome.run();
      advance();
    }
  }

  /// Any thread can call this.
  private Q decode(byte[] json) throws EtcdException {
    if (json.length > MAX_VALUES && HeapSize.countValues(json, /* isJson= */ true) > MAX_VALUES) {
      throw new EtcdException(
          Status.RESOURCE_EXHAUSTED.withDescription(
              "the JSON request has more than " + MAX_VALUES + " names and values"));
    }
    ByteString protobuf = JsonRequests.toProtobuf(json, route.request());
    if (protobuf.size() > Gateway.MAX_MESSAGE_BYTES) {
      throw new EtcdException(
          Status.RESOURCE_EXHAUSTED.withDescription(
              "grpc: received message larger than max (%d vs. %d)"
                  .formatted(protobuf.size(), Gateway.MAX_MESSAGE_BYTES)));
    }
    try {
      return method.getMethodDescriptor().parseRequest(protobuf.newInput());
    } catch (StatusRuntimeException e) {
      throw new EtcdException(e.getStatus());
    }
  }

  private void accept(Q request) {
    demand--;
    hasDelivered = true;
    listener.onMessage(request);
    if (takesOneRequest()) {
      halfClose();
    }
  }

  private void reject(EtcdException malformed) {
    if (hasDelivered) {
      // As in etcd, a stream outlives a malformed message and only stops reading.
      halfClose();
    } else {
      fail(malformed.status());
    }
  }

  private boolean canDeliver() {
    return demand > 0 && decodingBytes == 0 && !inputClosed;
  }

  private void halfClose() {
    closeInput();
    listener.onHalfClose();
  }

  private void fail(Status status) {
    cancel();
    exchange.respond(
        takesOneRequest() ? GatewayResponse.error(status) : GatewayResponse.streamError(status));
  }

  private void cancel() {
    closeInput();
    call.markCancelled();
    listener.onCancel();
  }

  private void closeInput() {
    inputClosed = true;
    stopReadTimeout();
    frames.clear();
    reserve(decodingBytes);
  }

  private void stopReadTimeout() {
    if (readTimeout != null) {
      readTimeout.cancel(false);
      readTimeout = null;
    }
  }

  /// Sets this call's share of the gateway's buffer memory, if that much is free.
  private boolean reserve(int bytes) {
    if (bytes < reservedBytes) {
      bufferedBytes.release(reservedBytes - bytes);
    } else if (!bufferedBytes.tryAcquire(bytes - reservedBytes)) {
      return false;
    }
    reservedBytes = bytes;
    return true;
  }
}
