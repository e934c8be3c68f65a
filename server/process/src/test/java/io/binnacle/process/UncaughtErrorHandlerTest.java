package io.binnacle.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UncaughtErrorHandlerTest {
  @Test
  void anErrorEndsTheProcessAndWhatAClientCanCauseDoesNot() {
    assertThat(UncaughtErrorHandler.endsProcess(new OutOfMemoryError("Metaspace"))).isTrue();
    assertThat(UncaughtErrorHandler.endsProcess(new NoClassDefFoundError("a/B"))).isTrue();
    assertThat(UncaughtErrorHandler.endsProcess(new AssertionError())).isTrue();
    assertThat(UncaughtErrorHandler.endsProcess(new StackOverflowError())).isFalse();
    assertThat(UncaughtErrorHandler.endsProcess(new IllegalStateException())).isFalse();
  }

  @Test
  void theReasonIsOneLine() {
    assertThat(UncaughtErrorHandler.reason("raft-leases", new AssertionError("a\n  b")))
        .isEqualTo(
            "uncaught error in the thread raft-leases: java.lang.AssertionError: a b; the server"
                + " has stopped, start it again");
  }

  @Test
  void aFullHeapIsToldWithItsSizeTheDataAndWhatToDo() {
    assertThat(HeapMonitor.fullHeapMessage(512L << 20, 91L << 20))
        .isEqualTo(
            "out of memory: the Java heap of 512 MiB is full with 91 MiB of data in the store;"
                + " restart with a larger heap: java -Xmx1024m -jar binnacle.jar ...");
    assertThat(HeapMonitor.fullHeapMessage(512L << 20, 0)).contains("512 MiB is full; restart");
  }
}
