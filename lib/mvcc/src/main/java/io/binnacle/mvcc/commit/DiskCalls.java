package io.binnacle.mvcc.commit;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/// Lets the server's watchdog wait for the disk call in progress. Thread-safe, but only one thread
/// at a time may make calls.
public final class DiskCalls {
  private volatile CountDownLatch callEnded = new CountDownLatch(0);

  /// A call that must not hang.
  @FunctionalInterface
  public interface Call<X extends Exception> {
    void run() throws IOException, X;
  }

  public <X extends Exception> void watch(Call<X> call) throws IOException, X {
    callEnded = new CountDownLatch(1);
    try {
      call.run();
    } finally {
      callEnded.countDown();
    }
  }

  public void awaitProgress() throws InterruptedException {
    callEnded.await();
  }
}
