package io.binnacle.clients.grpc;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// A call in which both sides send messages. Each side waits while the other does not read, so
/// nothing piles up in memory. Thread-safe; blocks.
public final class GrpcStream implements AutoCloseable {
  /// How long the last messages may take to leave after [#close].
  private static final long LINGER_SECONDS = 10;

  private final ManagedChannel channel;
  private final ClientCall<byte[], byte[]> call;
  private final String service;

  /// Guarded by this, like the calls of gRPC and the fields below.
  private final Queue<byte[]> received = new ArrayDeque<>();

  private Optional<Status> end = Optional.empty();
  private boolean isClosed;

  private GrpcStream(ManagedChannel channel, ClientCall<byte[], byte[]> call, String service) {
    this.channel = channel;
    this.call = call;
    this.service = service;
  }

  static GrpcStream start(
      ManagedChannel channel, MethodDescriptor<byte[], byte[]> method, String service) {
    GrpcStream stream =
        new GrpcStream(channel, channel.newCall(method, CallOptions.DEFAULT), service);
    stream.call.start(stream.new Listener(), new Metadata());
    stream.call.request(1);
    return stream;
  }

  private final class Listener extends ClientCall.Listener<byte[]> {
    @Override
    public void onMessage(byte[] message) {
      change(
          () -> {
            if (!isClosed) {
              received.add(message);
            }
          });
    }

    @Override
    public void onReady() {
      change(() -> {});
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      change(() -> end = Optional.of(status));
    }
  }

  private synchronized void change(Runnable action) {
    action.run();
    notifyAll();
  }

  public synchronized void send(byte[] message) throws IOException {
    await(call::isReady);
    if (end.isPresent()) {
      throw failure(end.get());
    }
    call.sendMessage(message);
  }

  /// Returns the next message; empty if the service has ended the call without an error.
  public synchronized Optional<byte[]> receive() throws IOException {
    await(() -> !received.isEmpty());
    if (!received.isEmpty()) {
      byte[] message = received.remove();
      call.request(1);
      return Optional.of(message);
    }
    if (!end.orElseThrow().isOk()) {
      throw failure(end.orElseThrow());
    }
    return Optional.empty();
  }

  /// Waits for a condition, or for the end of the call.
  private synchronized void await(BooleanSupplier condition) throws IOException {
    try {
      while (!isClosed && end.isEmpty() && !condition.getAsBoolean()) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("context canceled");
    }
    if (isClosed) {
      throw new IOException("use of closed network connection");
    }
  }

  private IOException failure(Status status) {
    String reason =
        status.getCause() == null ? status.getDescription() : status.getCause().getMessage();
    return new IOException(
        "the call of "
            + service
            + " has ended: "
            + status.getCode()
            + (reason == null ? "" : ": " + reason));
  }

  /// Sends a last message, and closes the call. Does not wait.
  public synchronized void closeAfter(byte[] message) {
    if (!isClosed && end.isEmpty()) {
      call.sendMessage(message);
    }
    close();
  }

  @Override
  public synchronized void close() {
    if (!isClosed) {
      change(() -> isClosed = true);
      call.halfClose();
      // The call ends only after all its messages have been taken.
      call.request(Integer.MAX_VALUE);
      channel.shutdown();
      CompletableFuture.delayedExecutor(LINGER_SECONDS, TimeUnit.SECONDS)
          .execute(channel::shutdownNow);
    }
  }
}
