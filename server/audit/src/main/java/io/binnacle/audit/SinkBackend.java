package io.binnacle.audit;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.audit.AuditSink;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Hands events to the sink of a plugin, and tries again until it takes them. Called by one thread.
final class SinkBackend implements AuditBackend {
  private static final long FIRST_PAUSE_MILLIS = 500;
  private static final long LONGEST_PAUSE_MILLIS = 30_000;

  private final AuditSink sink;
  private final LostEvents lost;
  private final CountDownLatch stopping = new CountDownLatch(1);

  SinkBackend(AuditSink sink, LostEvents lost) {
    this.sink = sink;
    this.lost = lost;
  }

  @Override
  public boolean write(List<EncodedEvent> events) {
    List<ObjectValue> batch =
        events.stream().map(event -> JsonReader.readStored(event.json())).toList();
    long pause = FIRST_PAUSE_MILLIS;
    while (true) {
      boolean isStopping = stopping.getCount() == 0;
      try {
        sink.write(batch);
        lost.none();
        return true;
      } catch (SpiException e) {
        if (isStopping || !pause(pause)) {
          lost.add(events.size(), String.valueOf(e.getMessage()));
          return false;
        }
        pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
      } catch (RuntimeException | LinkageError defect) {
        // Nobody knows whether the sink has written some of them.
        lost.add(events.size(), defect.toString());
        return false;
      }
    }
  }

  /// @return false if the thread was interrupted
  private boolean pause(long millis) {
    try {
      stopping.await(millis, TimeUnit.MILLISECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void stopRetrying() {
    stopping.countDown();
  }
}
