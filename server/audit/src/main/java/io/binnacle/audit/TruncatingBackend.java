package io.binnacle.audit;

import java.util.List;
import java.util.Optional;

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
    List<EncodedEvent> rest = events.stream().flatMap(event -> fitted(event).stream()).toList();
    boolean written = true;
    while (!rest.isEmpty()) {
      int count = fittingCount(rest);
      written &= next.write(rest.subList(0, count));
      rest = rest.subList(count, rest.size());
    }
    return written;
  }

  /// Returns the most complete form of an event that is small enough; empty if there is none.
  private Optional<EncodedEvent> fitted(EncodedEvent whole) {
    Optional<EncodedEvent> form =
        Optional.of(whole)
            .filter(this::fits)
            .or(() -> withoutObjects(whole.event()).filter(this::fits));
    if (form.isEmpty()) {
      lost.add(1, "the event is too large even without its objects");
    }
    return form;
  }

  private boolean fits(EncodedEvent event) {
    return size(event) <= options.maxEventSize();
  }

  private static Optional<EncodedEvent> withoutObjects(AuditEvent event) {
    return event.level().includes(AuditLevel.REQUEST)
        ? Optional.of(EncodedEvent.of(event.truncated()))
        : Optional.empty();
  }

  /// Returns how many of the first events fit into a batch; at least one.
  private int fittingCount(List<EncodedEvent> events) {
    long room = options.maxBatchSize();
    int count = 0;
    while (count < events.size() && size(events.get(count)) <= room) {
      room -= size(events.get(count++));
    }
    return Math.max(1, count);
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
