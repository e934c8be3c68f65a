package io.binnacle.backend.etcd.client;

import io.binnacle.spi.storage.Deadline;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A request that was sent to one member. Confined to one thread, apart from gRPC's callbacks.
final class UnaryCall<R> extends ClientCall.Listener<R> {
  private static final long CHECK_MILLIS = 100;

  private final ClientCall<?, R> call;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile Status status = Status.UNKNOWN;
  private volatile @Nullable R response;

  private UnaryCall(ClientCall<?, R> call) {
    this.call = call;
  }

  static <Q, R> UnaryCall<R> start(
      ManagedChannel channel, Rpc<Q, R> rpc, Q request, Metadata headers, Deadline deadline) {
    ClientCall<Q, R> call =
        channel.newCall(rpc.method(), CallOptions.DEFAULT.withDeadlineAfter(deadline.remaining()));
    UnaryCall<R> listener = new UnaryCall<>(call);
    call.start(listener, headers);
    call.request(1);
    call.sendMessage(request);
    call.halfClose();
    return listener;
  }

  R await() throws StatusException {
    return awaitUnless(() -> false);
  }

  /// Returns the response. An interrupt cancels the call, and stays set.
  ///
  /// @param abandon whether to cancel the call; checked regularly
  R awaitUnless(BooleanSupplier abandon) throws StatusException {
    try {
      while (!closed.await(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
        if (abandon.getAsBoolean()) {
          throw cancel("the member does not respond");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw cancel("interrupted");
    }
    R received = response;
    if (received == null) {
      throw (status.isOk() ? Status.INTERNAL.withDescription("no response") : status).asException();
    }
    return received;
  }

  private StatusException cancel(String reason) {
    call.cancel(reason, null);
    return Status.CANCELLED.withDescription(reason).asException();
  }

  @Override
  public void onMessage(R message) {
    response = message;
  }

  @Override
  public void onClose(Status result, Metadata trailers) {
    status = result;
    closed.countDown();
  }
}
