package io.binnacle.kernel.read;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.registry.WatchEvent;
import io.binnacle.kernel.registry.Watcher;
import io.binnacle.kernel.rendering.WatchEncoding;
import io.binnacle.spi.model.Status;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/// The body of a watch response: its events, bookmarks every minute if the client allows them, and
/// the error that ends it, if there is one. Thread-safe as far as [WatchBody] requires.
final class ActiveWatchBody implements WatchBody {
  private static final long BOOKMARK_INTERVAL = TimeUnit.MINUTES.toNanos(1);

  /// The last bookmark is sent shortly before the end, so that the client does not get events again
  /// when it resumes.
  private static final long LAST_BOOKMARK_BEFORE_END = TimeUnit.SECONDS.toNanos(2);

  /// The maximum number of events that are encoded at a time: enough to fill one write.
  private static final int MAX_EVENTS = 64;

  /// The number of bytes after which no more events are encoded at a time: encoded events stay in
  /// memory until the client reads them.
  private static final int MAX_BYTES = 32 << 10;

  private final Watcher watcher;
  private final WatchEncoding.Encoder encoder;
  private final boolean bookmarks;
  private final long end;
  private final Queue<WatchEvent> pending = new ArrayDeque<>();

  /// What [#take] has taken from the watcher last; nothing at first.
  private Watcher.Batch polled =
      new Watcher.Batch(
          List.of(),
          /* revision= */ 0,
          /* hasMore= */ false,
          /* ended= */ false,
          /* failure= */ Optional.empty());

  private boolean markInitialEventsEnd;
  private long nextBookmark;
  private long lastBookmark;

  /// When the listener is called next, unless events come before.
  private long scheduledCall;

  /// @param length how long the watch lasts
  /// @param bookmarks whether the client allows bookmarks
  /// @param markInitialEventsEnd whether to send the bookmark that marks the end of the initial
  ///   events
  ActiveWatchBody(
      Watcher watcher,
      WatchEncoding.Encoder encoder,
      Duration length,
      boolean bookmarks,
      boolean markInitialEventsEnd) {
    this.watcher = watcher;
    this.encoder = encoder;
    this.bookmarks = bookmarks;
    this.markInitialEventsEnd = markInitialEventsEnd;
    long now = System.nanoTime();
    this.end = now + length.toNanos();
    this.nextBookmark = bookmarkAfter(now);
  }

  /// The time of the next bookmark: in a minute, or shortly before the end of the watch. After the
  /// last bookmark, a time after the end.
  private long bookmarkAfter(long now) {
    long last = end - LAST_BOOKMARK_BEFORE_END;
    if (last - now > BOOKMARK_INTERVAL) {
      return now + BOOKMARK_INTERVAL;
    }
    boolean lastIsDue = last - now <= 0;
    return lastIsDue ? end + BOOKMARK_INTERVAL : last;
  }

  @Override
  public void onMore(Runnable listener) {
    watcher.onMore(listener);
  }

  @Override
  public Batch take() {
    boolean polledNow = pending.isEmpty();
    if (polledNow) {
      polled = watcher.take(MAX_EVENTS);
      pending.addAll(polled.events());
    }
    List<byte[]> frames = new ArrayList<>(pending.size() + 1);
    int bytes = 0;
    while (!pending.isEmpty() && bytes < MAX_BYTES) {
      byte[] frame = encoder.event(pending.remove());
      frames.add(frame);
      bytes += frame.length;
    }
    if (!pending.isEmpty()) {
      return new Batch(frames, Next.MORE);
    }
    if (markInitialEventsEnd && polled.revision() > 0) {
      markInitialEventsEnd = false;
      lastBookmark = polled.revision();
      frames.add(encoder.endOfInitialEvents(polled.revision()));
    }
    // Events may have come since the last poll, and the listener was already called for them.
    if (polled.hasMore() || !(polledNow || polled.ended())) {
      return new Batch(frames, Next.MORE);
    }
    if (polled.ended()) {
      close();
      polled.failure().ifPresent(f -> frames.add(encoder.error(f.status())));
      return new Batch(frames, Next.END);
    }
    return new Batch(frames, addBookmarkOrEnd(polled.revision(), frames) ? Next.LATER : Next.END);
  }

  /// Adds a bookmark if one is due, and ends the watch when its time is over.
  ///
  /// @return whether the watch continues
  private boolean addBookmarkOrEnd(long revision, List<byte[]> frames) {
    long now = System.nanoTime();
    if (bookmarks && nextBookmark - now <= 0) {
      nextBookmark = bookmarkAfter(now);
      if (revision > lastBookmark) {
        lastBookmark = revision;
        frames.add(encoder.bookmark(revision));
      }
    }
    if (end - now <= 0) {
      close();
      return false;
    }
    schedule(bookmarks && nextBookmark - end < 0 ? nextBookmark : end, now);
    return true;
  }

  /// Schedules the next call of the listener, for the next bookmark or the end.
  private void schedule(long due, long now) {
    if (due != scheduledCall) {
      scheduledCall = due;
      watcher.callListenerAfter(due - now);
    }
  }

  @Override
  public void fail(Status why) {
    watcher.fail(new ApiException(why));
  }

  @Override
  public void close() {
    watcher.close();
  }
}
