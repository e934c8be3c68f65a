package io.binnacle.kernel.read;

import io.binnacle.kernel.exchange.WatchBody;
import java.util.List;

/// The body of a watch that ends at once, after some frames or none.
final class EndedWatchBody implements WatchBody {
  private final List<byte[]> frames;

  EndedWatchBody(List<byte[]> frames) {
    this.frames = frames;
  }

  @Override
  public void onMore(Runnable listener) {
    listener.run();
  }

  @Override
  public Batch take() {
    return new Batch(frames, Next.END);
  }

  @Override
  public void close() {}
}
