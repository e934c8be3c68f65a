package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class YieldingOutputStreamTest {

  /// Without a pause in the long responses the short one would never be written.
  @Test
  void aShortResponseIsWrittenWhileLongOnesKeepAllProcessorsBusy() throws Exception {
    AtomicBoolean stop = new AtomicBoolean();
    CountDownLatch done = new CountDownLatch(1);
    List<Thread> threads = new ArrayList<>();
    int writers = 2 * Runtime.getRuntime().availableProcessors();
    CountDownLatch underWay = new CountDownLatch(writers);
    for (int i = 0; i < writers; i++) {
      threads.add(Thread.startVirtualThread(() -> writeUntil(stop, underWay)));
    }
    try {
      assertThat(underWay.await(60, TimeUnit.SECONDS)).as("all long ones get their turn").isTrue();
      threads.add(Thread.startVirtualThread(done::countDown));
      assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
    } finally {
      stop.set(true);
      for (Thread thread : threads) {
        thread.join();
      }
    }
  }

  private static void writeUntil(AtomicBoolean stop, CountDownLatch underWay) {
    byte[] chunk = new byte[64 << 10];
    try {
      YieldingOutputStream.writeBody(
          out -> {
            for (long chunks = 0; !stop.get(); chunks++) {
              out.write(chunk);
              if (chunks == 1000) {
                underWay.countDown();
              }
            }
          },
          OutputStream.nullOutputStream());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
