package org.apache.ratis.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// With Ratis' own class, which this one replaces, the first wait lasts until its time is over.
@NullMarked
class AwaitForSignalTest {
  @Test
  void aSignalBeforeTheWaitIsNotForgotten() throws Exception {
    AwaitForSignal signal = new AwaitForSignal("test");
    signal.signal();
    signal.signal();
    assertThat(signal.await(1, TimeUnit.MINUTES)).isTrue();
    assertThat(signal.await(1, TimeUnit.NANOSECONDS)).isFalse();
  }

  @Test
  void aSignalEndsTheWait() throws Exception {
    AwaitForSignal signal = new AwaitForSignal("test");
    Thread signaller = Thread.ofVirtual().start(signal::signal);
    signal.await();
    signaller.join();
    assertThat(signal.await(0, TimeUnit.SECONDS)).isFalse();
  }
}
