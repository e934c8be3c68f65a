package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.metrics.RequestMetrics.WatchEventMeter;
import io.binnacle.spi.model.Status;

/// A watch whose events are counted, and whose end is reported.
record MeasuredWatch(WatchBody body, WatchEventMeter events, OneTimeAction end)
    implements WatchBody {
  @Override
  public void onMore(Runnable listener) {
    body.onMore(listener);
  }

  @Override
  public Batch take() {
    Batch batch = body.take();
    if (!batch.frames().isEmpty()) {
      events.sent(batch.frames());
    }
    return batch;
  }

  @Override
  public void fail(Status why) {
    body.fail(why);
  }

  @Override
  public void close() {
    body.close();
    end.run();
  }
}
