package io.binnacle.embeddedserver;

import io.binnacle.kernel.exchange.ProxiedBody;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.exchange.WatchBody.Batch;
import io.binnacle.kernel.exchange.WatchBody.Next;
import java.util.List;
import java.util.concurrent.Semaphore;

/// The chunks of a streamed response body, such as that of a watch.
interface ChunkSource extends AutoCloseable {

  /// Waits for bytes. An empty list is the end. Called by one thread at a time.
  List<byte[]> next() throws InterruptedException;

  /// Ends the response: a waiting [#next] returns. Thread-safe.
  @Override
  void close();

  static ChunkSource of(WatchBody watch) {
    Semaphore ready = new Semaphore(0);
    watch.onMore(ready::release);
    return new ChunkSource() {
      private boolean ended;

      @Override
      public List<byte[]> next() throws InterruptedException {
        while (!ended) {
          Batch batch = watch.take();
          ended = batch.next() == Next.END;
          if (!batch.frames().isEmpty()) {
            return batch.frames();
          }
          if (batch.next() == Next.LATER) {
            ready.acquire();
            ready.drainPermits();
          }
        }
        return List.of();
      }

      @Override
      public void close() {
        watch.close();
        ready.release();
      }
    };
  }

  static ChunkSource of(ProxiedBody body) {
    return new ChunkSource() {
      @Override
      public List<byte[]> next() throws InterruptedException {
        return body.next();
      }

      @Override
      public void close() {
        body.close();
      }
    };
  }
}
