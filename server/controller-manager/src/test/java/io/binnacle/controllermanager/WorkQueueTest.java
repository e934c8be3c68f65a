package io.binnacle.controllermanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.model.ObjectKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class WorkQueueTest {
  private static final ObjectKey A = new ObjectKey("default", "a");
  private static final ObjectKey B = new ObjectKey("default", "b");

  private final Metrics metrics = new Metrics();
  private final WorkQueueMetrics queueMetrics = new WorkQueueMetrics(metrics.registry());
  private final WorkQueue queue = new WorkQueue(queueMetrics.recorder("test"), ServerTime.system());

  @AfterEach
  void close() {
    queue.close();
    metrics.close();
  }

  @Test
  void anUrgentKeyOvertakesTheOthersAlsoWhenItWasAddedWhileRunning() throws Exception {
    WorkQueue preferringB =
        new WorkQueue(queueMetrics.recorder("urgent"), ServerTime.system(), B::equals);
    preferringB.add(A);
    preferringB.add(B);
    assertThat(preferringB.take()).isEqualTo(B);
    preferringB.add(B);
    preferringB.finish(B);
    assertThat(preferringB.take()).isEqualTo(B);
    assertThat(preferringB.take()).isEqualTo(A);
    preferringB.close();
  }

  @Test
  void aKeyWaitsOnceHoweverOftenItIsAdded() throws Exception {
    queue.add(A);
    queue.add(B);
    queue.add(A);
    assertThat(queue.take()).isEqualTo(A);
    assertThat(queue.take()).isEqualTo(B);
    assertThat(queue.state().depth()).isZero();
  }

  @Test
  void noOtherWorkerGetsAKeyThatIsBeingReconciled() throws Exception {
    queue.add(A);
    assertThat(queue.take()).isEqualTo(A);
    queue.add(A);
    queue.add(B);
    assertThat(queue.take()).isEqualTo(B);
    assertThat(queue.state().depth()).isZero();
    queue.finish(A);
    assertThat(queue.take()).as("the change while it was reconciled").isEqualTo(A);
    queue.finish(A);
    assertThat(queue.state().depth()).isZero();
  }

  @Test
  void delayedKeysComeInTheOrderOfTheirTimes() throws Exception {
    ControlledTime time = new ControlledTime(Duration.ZERO);
    WorkQueue timed = new WorkQueue(queueMetrics.recorder("timed"), time);
    timed.addAfter(A, Duration.ofDays(365_000_000));
    timed.addAfter(A, Duration.ofHours(2));
    timed.addAfter(B, Duration.ofHours(1));
    time.advance(Duration.ofHours(2));
    assertThat(timed.take()).isEqualTo(B);
    assertThat(timed.take()).isEqualTo(A);
    timed.finish(A);
    timed.addAfter(A, Duration.ofHours(1));
    timed.add(A);
    assertThat(timed.take()).as("a change does not wait for the delay").isEqualTo(A);
  }

  /// Only one of the workers waits for delayed keys. None must be forgotten for that.
  @Test
  void everyDelayedKeyFindsAWorkerInTime() throws Exception {
    int keys = 200;
    BlockingQueue<ObjectKey> taken = new LinkedBlockingQueue<>();
    for (int worker = 0; worker < 5; worker++) {
      Thread.startVirtualThread(
          () -> {
            try {
              while (true) {
                ObjectKey key = queue.take();
                taken.add(key);
                queue.finish(key);
              }
            } catch (InterruptedException closed) {
              // The test has ended.
            }
          });
    }
    queue.addAfter(A, Duration.ofHours(1));
    for (int i = keys; i > 0; i--) {
      queue.addAfter(new ObjectKey("", "k" + i), Duration.ofMillis(i));
    }
    for (int i = 0; i < keys; i++) {
      assertThat(taken.poll(10, TimeUnit.SECONDS)).isNotNull();
    }
  }

  @Test
  void failuresAreCountedUntilASuccess() throws Exception {
    queue.add(A);
    for (int i = 1; i <= 3; i++) {
      assertThat(queue.take()).isEqualTo(A);
      assertThat(queue.retry(A)).isEqualTo(i);
    }
    assertThat(queue.take()).isEqualTo(A);
    queue.finish(A);
    queue.add(A);
    assertThat(queue.take()).isEqualTo(A);
    assertThat(queue.retry(A)).isEqualTo(1);
    assertThat(new String(metrics.scrape(), StandardCharsets.UTF_8))
        .contains("workqueue_retries_total{name=\"test\"} 4.0")
        .contains("workqueue_work_duration_seconds_count{name=\"test\"} 5");
  }

  @Test
  void closingEndsTheWorkers() {
    queue.add(A);
    queue.close();
    assertThatThrownBy(queue::take).isInstanceOf(InterruptedException.class);
  }
}
