package io.binnacle.controllermanager.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.TimedWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

class ControlledTimeTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final ControlledTime time = new ControlledTime(Duration.ZERO);

  /// One of several tasks that hand a piece of work from one to the next.
  private final class Stage {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition added = time.idleCondition(lock);
    private int waiting;

    void add() {
      lock.lock();
      try {
        waiting++;
        added.signal();
      } finally {
        lock.unlock();
      }
    }

    void run(Runnable next) {
      try {
        while (true) {
          lock.lockInterruptibly();
          try {
            while (waiting == 0) {
              added.await();
            }
            waiting--;
          } finally {
            lock.unlock();
          }
          next.run();
        }
      } catch (InterruptedException end) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Test
  void noWorkIsMissedBetweenTwoTasks() throws Exception {
    AtomicInteger done = new AtomicInteger();
    List<Stage> stages = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      Stage stage = new Stage();
      Runnable next = i == 0 ? done::incrementAndGet : stages.getLast()::add;
      stages.add(stage);
      threads.add(Thread.ofVirtual().start(time.asWork(() -> stage.run(next))));
    }
    try {
      for (int i = 1; i <= 1000; i++) {
        stages.getLast().add();
        assertThat(time.awaitQuiescence(PATIENCE)).isTrue();
        assertThat(done).hasValue(i);
      }
    } finally {
      threads.forEach(Thread::interrupt);
    }
  }

  @Test
  void theResultReportsAnUnfinishedTask() throws Exception {
    try (ServerTime.Work _ = time.beginWork()) {
      assertThat(time.awaitQuiescence(Duration.ofMillis(10))).isFalse();
    }
    assertThat(time.awaitQuiescence(PATIENCE)).isTrue();
  }

  @Test
  void aTaskWhoseRequestWaitsIsPassedOver() throws Exception {
    CountDownLatch done = new CountDownLatch(1);
    Thread.ofVirtual()
        .start(
            time.asWork(
                () -> {
                  try (ServerTime.Work _ = time.beginWork()) {
                    time.sleep(Duration.ofHours(1));
                    done.countDown();
                  } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                  }
                }));
    assertThat(time.awaitIdle(PATIENCE)).as("an advance need not wait for the task").isTrue();
    time.advance(Duration.ofHours(2));
    assertThat(done.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(time.awaitQuiescence(PATIENCE)).isTrue();
  }

  @Test
  void anAdvanceRunsWorkThatARunningTaskDelaysByTheSameDuration() {
    Duration hour = Duration.ofHours(1);
    AtomicInteger calls = new AtomicInteger();
    ControlledTime.WorkSource source = time.newWorkSource();
    // Runs while `advance` waits for the end of the source's work.
    time.register(
        new TimedWork() {
          private OptionalLong due = OptionalLong.of(time.nanoTime());

          @Override
          public OptionalLong nextDue() {
            return due;
          }

          @Override
          public void runDue() {
            due = OptionalLong.empty();
            time.callAfter(hour, calls::incrementAndGet);
            source.end();
          }
        });
    time.advance(hour);
    assertThat(calls).hasValue(1);
  }

  @Test
  void aWorkSourceThatHasEndedNeverCounts() throws Exception {
    ControlledTime.WorkSource source = time.newWorkSource();
    assertThat(time.awaitQuiescence(Duration.ofMillis(10))).isFalse();
    source.end();
    source.notifyWork();
    assertThat(time.awaitQuiescence(PATIENCE)).isTrue();
  }

  @Test
  void postponedWorkDoesNotKeepItFromBeingIdle() throws Exception {
    try (ServerTime.Work _ = time.beginWork()) {
      assertThat(time.awaitIdle(Duration.ofMillis(10))).isFalse();
    }
    time.callAfter(Duration.ofHours(1), () -> {});
    assertThat(time.awaitIdle(PATIENCE)).isTrue();
    assertThat(time.awaitQuiescence(Duration.ofMillis(10))).isFalse();
  }

  @Test
  void rejectsAnExcessiveAdvance() {
    assertThatThrownBy(() -> time.advance(Duration.ofSeconds(Long.MAX_VALUE)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  /// Does something at fixed times, counted from the start.
  private final class Schedule implements TimedWork {
    private final String name;
    private final long interval;
    private final List<String> log;
    private final long start = time.nanoTime();
    private long count;

    Schedule(String name, Duration interval, List<String> log) {
      this.name = name;
      this.interval = interval.toNanos();
      this.log = log;
    }

    @Override
    public OptionalLong nextDue() {
      return OptionalLong.of(start + (count + 1) * interval);
    }

    @Override
    public void runDue() {
      count++;
      log.add(name + Duration.ofNanos(time.nanoTime() - start).toMinutes());
    }

    @Override
    public void onAdvance() {
      log.add(name + " advanced");
    }
  }

  @Test
  void everythingHappensAtItsTimeAndInItsOrder() {
    List<String> log = new CopyOnWriteArrayList<>();
    time.register(new Schedule("a", Duration.ofMinutes(20), log));
    time.register(new Schedule("b", Duration.ofMinutes(25), log));
    time.advance(Duration.ofMinutes(61));
    assertThat(log).containsExactly("a20", "b25", "a40", "b50", "a60", "a advanced", "b advanced");
  }

  @Test
  void timersRunInTheirOrderUnlessTheyAreCanceled() {
    List<String> log = new CopyOnWriteArrayList<>();
    time.schedule(Duration.ofHours(3), () -> log.add("third"));
    time.schedulePeriodic(Duration.ofHours(1), () -> log.add("first"));
    time.schedule(Duration.ofHours(2), () -> log.add("canceled")).run();
    Runnable late = time.schedule(Duration.ofSeconds(Long.MAX_VALUE), () -> log.add("never"));
    time.advance(Duration.ofHours(4));
    late.run();
    assertThat(log).containsExactly("first", "third");
  }

  @Test
  void aTimerRunsWhenTheRestOfItsDelayHasPassedAfterAnAdvance() throws Exception {
    CountDownLatch done = new CountDownLatch(1);
    time.schedule(Duration.ofHours(1).plusMillis(50), done::countDown);
    time.advance(Duration.ofHours(1));
    assertThat(done.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }
}
