package io.binnacle.controllers.hollownode.https;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;

/// The server's side of a WebSocket, with blocking methods. One thread reads, and any can write.
/// Only Jetty calls the methods of the listener.
public final class WebSocket implements Session.Listener, AutoCloseable {
  private static final int MAX_MESSAGE_BYTES = 1 << 20;

  /// The time limit for the opening and the closing handshake.
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  private final Duration idleTimeout;
  private final CompletableFuture<Session> session = new CompletableFuture<>();

  /// The received messages; an empty element marks the end. Jetty delivers the next message only
  /// after the previous one was read, which bounds the queue.
  private final BlockingDeque<Optional<byte[]>> messages = new LinkedBlockingDeque<>();

  WebSocket(Duration idleTimeout) {
    this.idleTimeout = idleTimeout;
  }

  void awaitOpen() throws IOException {
    result(session, HANDSHAKE_TIMEOUT);
  }

  /// Waits until the client sends a message or closes the connection.
  ///
  /// @return false if the time is over; otherwise [#read] returns immediately
  public boolean await(Duration time) throws IOException {
    try {
      Optional<byte[]> next = messages.poll(time.toNanos(), TimeUnit.NANOSECONDS);
      return next != null && messages.offerFirst(next);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /// Reads the next message, text or binary.
  ///
  /// @return empty when the connection is closed
  public Optional<byte[]> read() throws IOException {
    try {
      Optional<byte[]> message = messages.take();
      if (message.isPresent()) {
        session.resultNow().demand();
      } else {
        messages.addFirst(message); // The end stays, for later calls.
      }
      return message;
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /// Sends a binary message.
  public synchronized void write(byte[] message) throws IOException {
    Callback.Completable sent = new Callback.Completable();
    session.resultNow().sendBinary(ByteBuffer.wrap(message), sent);
    result(sent, idleTimeout);
  }

  /// Sends a message of the protocols `channel.k8s.io`, whose first byte is the channel.
  public void write(int channel, byte[] content) throws IOException {
    write(ByteBuffer.allocate(1 + content.length).put((byte) channel).put(content).array());
  }

  /// Sends the close frame. [#read] returns empty when the client has responded.
  public void beginClose() {
    session.resultNow().setIdleTimeout(HANDSHAKE_TIMEOUT);
    session.resultNow().close(StatusCode.NORMAL, "", Callback.NOOP);
  }

  /// Closes the connection normally.
  @Override
  public void close() throws IOException {
    beginClose();
    while (read().isPresent()) {
      // The client's close frame follows the input that nobody has read.
    }
  }

  @Override
  public void onWebSocketOpen(Session opened) {
    opened.setIdleTimeout(idleTimeout);
    opened.setMaxBinaryMessageSize(MAX_MESSAGE_BYTES);
    opened.setMaxTextMessageSize(MAX_MESSAGE_BYTES);
    session.complete(opened);
    opened.demand();
  }

  @Override
  public void onWebSocketBinary(ByteBuffer payload, Callback callback) {
    byte[] message = BufferUtil.toArray(payload);
    callback.succeed();
    messages.add(Optional.of(message));
  }

  @Override
  public void onWebSocketText(String message) {
    messages.add(Optional.of(message.getBytes(StandardCharsets.UTF_8)));
  }

  /// Without this method, Jetty logs a warning for each client that disconnects.
  @Override
  public void onWebSocketError(Throwable cause) {
    session.completeExceptionally(cause);
  }

  @Override
  public void onWebSocketClose(int status, String reason, Callback callback) {
    messages.add(Optional.empty());
    callback.succeed();
  }

  private static <T> T result(Future<T> future, Duration timeout) throws IOException {
    try {
      return future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the WebSocket has failed: " + e, e);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("the server is shutting down");
  }
}
