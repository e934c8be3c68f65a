package io.binnacle.controllers.scheduler.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParallelismTest {
  @ParameterizedTest
  @CsvSource({"3, 5000", "64, 199"})
  void withFewCoresOrNodesTheCallerWorksAlone(int cores, int nodes) {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    Parallelism.ofCores(cores).forEach(nodes, _ -> threads.add(Thread.currentThread()));
    assertThat(threads).containsExactly(Thread.currentThread());
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void partsRunAtTheSameTimeAndEachIndexRunsOnce() {
    Phaser meeting = new Phaser(2);
    int[] calls = new int[550];
    Parallelism.ofCores(4)
        .forEach(
            calls.length,
            i -> {
              calls[i]++;
              if (i == 0 || i == calls.length - 1) {
                meeting.arriveAndAwaitAdvance();
              }
            });
    assertThat(Arrays.stream(calls)).containsOnly(1);
  }

  @Test
  void theCallerGetsTheExceptionOfAnyPart() {
    SchedulingException failure = new SchedulingException("broken");
    assertThatThrownBy(
            () ->
                Parallelism.ofCores(8)
                    .forEach(
                        1000,
                        i -> {
                          if (i == 500) {
                            throw failure;
                          }
                        }))
        .isSameAs(failure);
  }
}
