package io.binnacle.explore.trial;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.observability.analysis.InterceptedResponses;
import java.util.List;
import java.util.function.Consumer;

/// A watch that can stop delivering events, and then ends as if they had been compacted.
final class InterruptibleWatch implements WatchBody {
  private enum State {
    OPEN,
    SILENT,
    EXPIRED
  }

  private final WatchBody body;
  private final Consumer<InterruptibleWatch> onClose;
  private volatile State state = State.OPEN;
  private volatile Runnable listener = () -> {};

  InterruptibleWatch(WatchBody body, Consumer<InterruptibleWatch> onClose) {
    this.body = body;
    this.onClose = onClose;
  }

  void silence() {
    state = State.SILENT;
  }

  void expire() {
    state = State.EXPIRED;
    listener.run();
  }

  @Override
  public void onMore(Runnable newListener) {
    listener = newListener;
    body.onMore(newListener);
  }

  @Override
  public Batch take() {
    return switch (state) {
      case OPEN -> body.take();
      case SILENT -> new Batch(List.of(), Next.LATER);
      case EXPIRED -> {
        // A watch that has ended in the meantime gets no error frame, and must not end in an event.
        InterceptedResponses.drain(body);
        body.fail(ApiErrors.expired("too old resource version").status());
        yield new Batch(InterceptedResponses.drain(body).stream().toList(), Next.END);
      }
    };
  }

  @Override
  public void close() {
    onClose.accept(this);
    body.close();
    if (state == State.SILENT) {
      expire();
    }
  }
}
