package io.binnacle.httpserver;

import io.binnacle.spi.model.Status;
import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.kernel.exchange.WatchBody;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// A watch as one gzip stream, of which a client can decode every batch at once. Thread-safe as far
/// as [WatchBody] requires.
final class GzipWatchBody implements WatchBody {
  private final WatchBody events;
  private final GzipEncoder gzip = new GzipEncoder();

  /// Only the initial list is compressed. Many watchers receive each later change at the same time,
  /// and would each compress it again.
  private boolean hasCaughtUp;

  GzipWatchBody(WatchBody events) {
    this.events = events;
  }

  @Override
  public Batch take() {
    Batch batch = events.take();
    ContentBody frames = new ContentBody.Chunks(batch.frames());
    long size = frames.length();
    boolean isInitial = !hasCaughtUp;
    hasCaughtUp |= batch.next() == Next.LATER && gzip.length() + size > 0;
    if (size == 0 && batch.next() != Next.END) {
      return batch;
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      if (gzip.length() == 0) {
        GzipEncoder.begin(out);
      }
      if (isInitial && size >= GzipEncoder.MIN_COMPRESSED_BYTES) {
        gzip.compress(frames::writeTo, out);
      } else {
        for (byte[] frame : batch.frames()) {
          gzip.store(frame, out);
        }
        GzipEncoder.release(out);
      }
      if (batch.next() == Next.END) {
        gzip.end(out);
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return new Batch(List.of(out.toByteArray()), batch.next());
  }

  @Override
  public void onMore(Runnable listener) {
    events.onMore(listener);
  }

  @Override
  public void fail(Status why) {
    events.fail(why);
  }

  @Override
  public void close() {
    events.close();
  }
}
