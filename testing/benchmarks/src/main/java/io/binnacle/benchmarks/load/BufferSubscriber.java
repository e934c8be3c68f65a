package io.binnacle.benchmarks.load;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/// Passes on the buffers of a response's body as they arrive, without copying them.
record BufferSubscriber(Consumer<ByteBuffer> consumer)
    implements Flow.Subscriber<List<ByteBuffer>> {

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    buffers.forEach(consumer);
  }

  /// Does nothing: the HTTP client also fails the request.
  @Override
  public void onError(Throwable failure) {}

  @Override
  public void onComplete() {}
}
