package io.binnacle.httpserver;

import io.binnacle.httpserver.ClientTimeouts.ClientWait;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.exchange.WatchBody.Batch;
import io.binnacle.kernel.exchange.WatchBody.Next;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/// Writes the frames of one watch as they become available, one write at a time. The request's
/// thread waits in [#run] for the end; writes are started by the connection's [ConnectionWriter],
/// whose documentation shows how the two call each other. Thread-safe.
final class WatchWriter implements Callback {
  private final WatchBody body;
  private final ClientWait wait;
  private final Duration stallTimeout;
  private final ConnectionWriter connection;
  private final Response response;
  private final CountDownLatch ended = new CountDownLatch(1);
  private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
  private volatile @Nullable Throwable failure;

  /// What follows the batch that is being written. Used only by the thread that writes at the time.
  private Next next = Next.LATER;

  /// The number of the group, that is, the writes of several watches that the connection sends
  /// together.
  private long group;

  private enum State {
    /// No frames are ready.
    IDLE,
    /// Frames are ready, and the watch is in the connection's queue.
    QUEUED,
    /// Frames are being taken or written.
    WRITING,
    /// Frames are being taken or written, and more have become ready since.
    WRITING_WITH_MORE,
    ENDED
  }

  /// @param stallTimeout how long a write may wait for the client to read
  WatchWriter(
      ServletContextRequest request, WatchBody body, ClientWait wait, Duration stallTimeout) {
    this.body = body;
    this.wait = wait;
    this.stallTimeout = stallTimeout;
    this.connection = ConnectionWriter.of(request);
    this.response = Response.getOriginalResponse(request.getServletContextResponse());
    request.addFailureListener(this::end);
  }

  /// Returns when the watch has ended and all its frames are written.
  ///
  /// @throws IOException when the client disconnected
  void run() throws IOException, InterruptedException {
    body.onMore(this::framesReady);
    try {
      ended.await();
    } finally {
      end(null);
    }
    Throwable why = failure;
    if (why instanceof RuntimeException exception) {
      throw exception;
    }
    if (why != null) {
      throw new IOException(String.valueOf(why.getMessage()), why);
    }
  }

  private void framesReady() {
    while (true) {
      State now = state.get();
      switch (now) {
        case IDLE -> {
          if (state.compareAndSet(State.IDLE, State.QUEUED)) {
            connection.add(this);
            return;
          }
        }
        case WRITING -> {
          if (state.compareAndSet(State.WRITING, State.WRITING_WITH_MORE)) {
            return;
          }
        }
        case QUEUED, WRITING_WITH_MORE, ENDED -> {
          return;
        }
      }
    }
  }

  /// Starts to write the frames that are ready. Called by the [ConnectionWriter] each time that it
  /// takes the watch from its queue.
  ///
  /// @param groupNumber the number of the group that the write belongs to
  void write(long groupNumber) {
    if (!state.compareAndSet(State.QUEUED, State.WRITING)) {
      connection.leaveGroup(groupNumber);
      return;
    }
    Batch batch;
    try {
      batch = body.take();
    } catch (RuntimeException e) {
      connection.leaveGroup(groupNumber);
      end(e);
      return;
    }
    next = batch.next();
    if (batch.frames().isEmpty()) {
      connection.leaveGroup(groupNumber);
      afterWrite();
    } else {
      group = groupNumber;
      wait.start(stallTimeout);
      response.write(false, join(batch.frames()), this);
    }
  }

  private static ByteBuffer join(List<byte[]> frames) {
    if (frames.size() == 1) {
      return ByteBuffer.wrap(frames.getFirst());
    }
    int length = frames.stream().mapToInt(frame -> frame.length).sum();
    ByteBuffer joined = ByteBuffer.allocate(length);
    frames.forEach(joined::put);
    return joined.flip();
  }

  @Override
  public void succeeded() {
    wait.stop();
    connection.writeCompleted(group);
    afterWrite();
    connection.writeQueued();
  }

  @Override
  public void failed(Throwable cause) {
    connection.writeCompleted(group);
    end(cause);
    connection.writeQueued();
  }

  /// Ends the watch, queues it again, or waits for more frames.
  private void afterWrite() {
    switch (next) {
      case END -> end(null);
      case MORE -> requeue();
      case LATER -> {
        if (!state.compareAndSet(State.WRITING, State.IDLE)) {
          requeue();
        }
      }
    }
  }

  /// Queues the watch again. This thread continues with the connection's queue anyway, so no other
  /// thread is started.
  private void requeue() {
    State now = state.get();
    while (now != State.ENDED && !state.compareAndSet(now, State.QUEUED)) {
      now = state.get();
    }
    if (now != State.ENDED) {
      connection.requeue(this);
    }
  }

  private void end(@Nullable Throwable cause) {
    if (state.getAndSet(State.ENDED) != State.ENDED) {
      failure = cause;
      body.close();
      ended.countDown();
    }
  }
}
