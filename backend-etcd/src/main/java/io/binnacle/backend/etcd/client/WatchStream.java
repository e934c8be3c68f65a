package io.binnacle.backend.etcd.client;

import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One watch on one member, with a bounded queue of its responses. Confined to one thread, apart
/// from gRPC's callbacks.
public final class WatchStream implements AutoCloseable {
  private final ClientCall<WatchRequest, WatchResponse> call;
  private final int buffer;
  private final BooleanSupplier shouldMove;
  private final Consumer<WatchResponse> observer;
  private final Runnable onArrival;
  private final Queue<WatchResponse> responses = new ConcurrentLinkedQueue<>();
  private final AtomicInteger waitingRevisions = new AtomicInteger();

  /// Whether gRPC has been told to deliver a response that has not arrived yet.
  private final AtomicBoolean isReading = new AtomicBoolean();

  private volatile @Nullable Status end;
  private boolean isCreated;

  /// @param shouldMove whether another member is in a better state
  /// @param observer receives each response before it can be polled
  /// @param onArrival called when [#poll] has a result
  WatchStream(
      ManagedChannel channel,
      int buffer,
      BooleanSupplier shouldMove,
      Consumer<WatchResponse> observer,
      Runnable onArrival) {
    this.call = channel.newCall(Rpc.WATCH.method(), CallOptions.DEFAULT);
    this.buffer = buffer;
    this.shouldMove = shouldMove;
    this.observer = observer;
    this.onArrival = onArrival;
  }

  void start(WatchCreateRequest request) {
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(WatchResponse response) {
            waitingRevisions.addAndGet(revisionsIn(response));
            observer.accept(response);
            responses.add(response);
            onArrival.run();
            isReading.set(false);
            readIfRoom();
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            end = status;
            onArrival.run();
          }
        },
        Rpc.requireLeader());
    readIfRoom();
    call.sendMessage(WatchRequest.newBuilder().setCreateRequest(request).build());
  }

  private void readIfRoom() {
    if (waitingRevisions.get() <= buffer && isReading.compareAndSet(false, true)) {
      call.request(1);
    }
  }

  private static int revisionsIn(WatchResponse response) {
    return (int)
        response.getEventsList().stream()
            .mapToLong(event -> event.getKv().getModRevision())
            .distinct()
            .count();
  }

  /// Returns the next events or progress notification; empty if there is none yet.
  ///
  /// @throws StorageException `COMPACTED`, or `NO_LEADER` if the watch must continue elsewhere
  public Optional<WatchResponse> poll() throws StorageException {
    Status status = end;
    WatchResponse response = responses.poll();
    if (response == null) {
      if (status != null) {
        throw new StorageException(Code.NO_LEADER, EtcdErrors.describe(status));
      }
      if (shouldMove.getAsBoolean()) {
        throw new StorageException(Code.NO_LEADER, "the etcd member does not respond");
      }
      return Optional.empty();
    }
    waitingRevisions.addAndGet(-revisionsIn(response));
    readIfRoom();
    if (response.getCanceled()) {
      throw new StorageException(
          response.getCompactRevision() > 0 ? Code.COMPACTED : Code.NO_LEADER,
          "etcd canceled the watch: " + response.getCancelReason());
    }
    if (response.getCreated()) {
      isCreated = true;
      return poll();
    }
    return Optional.of(response);
  }

  /// Returns the number of revisions with events that have arrived and were not polled.
  public int waitingRevisions() {
    return waitingRevisions.get();
  }

  /// Requests a progress notification. etcd ignores the request while the watch is catching up.
  public void requestProgress() {
    // Until etcd has confirmed the watch, it holds back events but not notifications.
    if (isCreated && call.isReady()) {
      call.sendMessage(
          WatchRequest.newBuilder()
              .setProgressRequest(WatchProgressRequest.getDefaultInstance())
              .build());
    }
  }

  @Override
  public void close() {
    call.cancel("the watch has ended", null);
  }
}
