package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.junit.jupiter.api.Test;

class ProcessUsageTest {
  private static final int LIVE_MEBIBYTES = 16;

  /// Keeps [#LIVE_MEBIBYTES] and creates garbage, until its standard input is closed.
  static final class BusyProgram {
    private BusyProgram() {}

    public static void main(String[] arguments) throws IOException {
      AtomicReferenceArray<byte[]> kept = new AtomicReferenceArray<>(LIVE_MEBIBYTES * 1024);
      for (int i = 0; i < kept.length(); i++) {
        kept.set(i, new byte[1024]);
      }
      Thread.ofPlatform()
          .daemon()
          .start(
              () -> {
                while (true) {
                  kept.set(0, new byte[1024]);
                }
              });
      System.out.println("ready");
      System.in.read();
    }
  }

  @Test
  void theLiveHeapOfABusyProcessExcludesItsGarbage() throws Exception {
    Process program =
        new ProcessBuilder(
                ServerProcess.tool("java"),
                "-XX:+UseSerialGC",
                "-Xms256m",
                "-Xmn192m",
                "-cp",
                System.getProperty("java.class.path"),
                BusyProgram.class.getName())
            .start();
    try {
      assertThat(program.inputReader().readLine()).isEqualTo("ready");

      assertThat(ProcessUsage.heapAfterCollection(program))
          .isBetween((double) LIVE_MEBIBYTES, LIVE_MEBIBYTES + 8.0);
    } finally {
      program.destroyForcibly().waitFor();
    }
  }
}
