package io.binnacle.audit;

import java.util.ArrayList;
import java.util.List;

/// Removes the objects from events that are too large, and splits batches that are too large.
final class TruncatingBackend implements AuditBackend {
  private final AuditBackend next;
  private final TruncateOptions options;
  private final LostEvents lost;

  TruncatingBackend(AuditBackend next, TruncateOptions options, LostEvents lost) {
    this.next = next;
    this.options = options;
    this.lost = lost;
  }

  @Override
  public boolean write(List<EncodedEvent> events) {
    boolean written = true;
    List<EncodedEvent> batch = new ArrayList<>();
    long batchSize = 0;
    for (EncodedEvent event : events) {
      EncodedEvent fitting = event;
      if (size(event) > options.maxEventSize()
          && event.event().level().includes(AuditLevel.REQUEST)) {
        fitting = EncodedEvent.of(event.event().truncated());
      }
      if (size(fitting) > options.maxEventSize()) {
        lost.add(1, "the event is too large even without its objects");
        continue;
      }
      if (!batch.isEmpty() && batchSize + size(fitting) > options.maxBatchSize()) {
        written &= next.write(batch);
        batch = new ArrayList<>();
        batchSize = 0;
      }
      batch.add(fitting);
      batchSize += size(fitting);
    }
    return (batch.isEmpty() || next.write(batch)) && written;
  }

  /// The size with the line break that follows an event.
  private static long size(EncodedEvent event) {
    return event.json().length + 1L;
  }

  @Override
  public void stopRetrying() {
    next.stopRetrying();
  }

  @Override
  public void close() {
    next.close();
  }
}
