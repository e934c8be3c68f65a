package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InheritingExecutorTest {
  private static final ThreadLocal<String> OWNER = new InheritableThreadLocal<>();
  private static final int SUBMITTERS = 4;
  private static final int TASKS_EACH = 1000;

  @Test
  void allTasksRunAtOnceWithTheValuesOfTheCreator() {
    OWNER.set("creator");
    Executor executor = new InheritingExecutor(Thread.ofVirtual().factory());
    OWNER.set("submitter");
    Set<String> owners = ConcurrentHashMap.newKeySet();
    Phaser allRunning = new Phaser(SUBMITTERS * TASKS_EACH + 1);
    Runnable task =
        () -> {
          owners.add(String.valueOf(OWNER.get()));
          OWNER.set("task");
          allRunning.arriveAndAwaitAdvance();
        };
    for (int submitter = 0; submitter < SUBMITTERS; submitter++) {
      Thread.ofPlatform()
          .start(
              () -> {
                for (int i = 0; i < TASKS_EACH; i++) {
                  executor.execute(task);
                }
              });
    }
    OWNER.remove();
    allRunning.arriveAndAwaitAdvance();
    assertThat(owners).containsExactly("creator");
  }
}
