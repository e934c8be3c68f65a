package io.binnacle.controllermanager;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllermanager.fence.Term;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.memory.HeapPlan;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ControllerRunnerTest {
  private final Metrics metrics = new Metrics();
  private final WorkQueueMetrics queueMetrics = new WorkQueueMetrics(metrics.registry());
  private final WrittenObjects client = new WrittenObjects();

  private final AtomicBoolean isPaused = new AtomicBoolean();
  private final MemoryBudget memory = new MemoryBudget(64 << 20, Duration.ZERO);
  private final Term term = new Term(Condition.absent(Bytes.utf8("/term")), () -> true);

  private final BlockingQueue<ObjectReader.Observer> followed = new LinkedBlockingQueue<>();
  private final BlockingQueue<CountDownLatch> flushes = new LinkedBlockingQueue<>();

  @AfterEach
  void close() {
    metrics.close();
  }

  private record Server(
      ControllerRunner runner, StandbyControllers standby, SharedInformerFactory informers) {}

  private ControllerRunner runnerOf(Controller controller) {
    return serverOf(() -> controller).runner();
  }

  private record EndlessFollowing(boolean synced) implements ObjectReader.Following {
    @Override
    public void close() {}
  }

  private Server serverOf(Supplier<Controller> creator) {
    EnabledController enabled =
        new EnabledController(
            "test",
            "lease",
            "test",
            /* mayStandBy= */ true,
            _ -> false,
            isPaused::get,
            (_, _) -> new Unrestricted(creator.get(), client),
            _ -> {});
    ControllerDependencies dependencies =
        new ControllerDependencies(
            client,
            (_, observer) -> {
              observer.synced();
              followed.add(observer);
              return new EndlessFollowing(/* synced= */ true);
            },
            _ -> {
              CountDownLatch flushed = new CountDownLatch(1);
              flushes.add(flushed);
              return flushed;
            },
            queueMetrics,
            memory,
            ServerTime.system());
    var informers = new SharedInformerFactory(dependencies.informerSource(), () -> {});
    var barrier = new SubscriptionBarrier(1);
    var standby = new StandbyControllers(List.of(enabled), dependencies, informers, barrier);
    var events = new EventRecorder(dependencies.time(), "here");
    return new Server(
        new ControllerRunner(enabled, dependencies, informers, barrier, standby, events, term),
        standby,
        informers);
  }

  private record Unrestricted(Controller controller, ControllerClient client)
      implements EnabledController.Created {
    @Override
    public void install() {}

    @Override
    public void requireWatch(GroupVersionResource resource) {}

    @Override
    public void release() {}
  }

  private ControllerRunner started(Controller controller) throws InterruptedException {
    ControllerRunner runner = runnerOf(controller);
    runner.start();
    return runner;
  }

  /// Ignores interrupts until it is released, and then writes.
  private static final class StubbornController implements Controller {
    final CountDownLatch started = new CountDownLatch(1);
    final CountDownLatch released = new CountDownLatch(1);
    final CompletableFuture<String> failure = new CompletableFuture<>();

    @Override
    public void setQueue(ReconcileQueue queue) {
      queue.add(new ObjectKey("default", "a"));
    }

    @Override
    public Result reconcile(ObjectKey key, ControllerClient client) {
      started.countDown();
      while (released.getCount() > 0) {
        try {
          released.await();
        } catch (InterruptedException ignored) {
          // That is what the test is about.
        }
      }
      try {
        client.create(GroupVersionResource.core("pods"), "default", ObjectValue.empty());
        failure.complete("none");
      } catch (SpiException e) {
        failure.complete(e.getMessage());
      }
      return new Result.Done();
    }

    @Override
    public List<Trigger> triggers() {
      return List.of();
    }
  }

  @Test
  void aControllerIsIdleWhenItsKeysAreReconciled() throws Exception {
    StubbornController controller = new StubbornController();
    ControllerRunner runner = runnerOf(controller);
    assertThat(runner.isIdle()).isFalse();
    runner.start();
    controller.started.await();
    assertThat(runner.isIdle()).isFalse();
    controller.released.countDown();
    awaitIdle(runner);
    assertThat(controller.failure).isCompletedWithValue("none");
    runner.stop();
  }

  @Test
  void aReconciliationReservesFromTheBudgetOfItsOwnServer() throws Exception {
    CompletableFuture<Long> reserved = new CompletableFuture<>();
    class Reserving implements Controller {
      @Override
      public void setQueue(ReconcileQueue queue) {
        queue.add(new ObjectKey("default", "a"));
      }

      @Override
      public Result reconcile(ObjectKey key, ControllerClient client) {
        RequestMemory.current().reserve(8 << 20);
        reserved.complete(memory.reserved());
        return new Result.Done();
      }

      @Override
      public List<Trigger> triggers() {
        return List.of();
      }
    }

    ControllerRunner runner = started(new Reserving());

    assertThat(reserved.get()).isPositive();
    runner.stop();
  }

  @Test
  void aPausedControllerReconcilesItsKeysAfterThePause() throws Exception {
    isPaused.set(true);
    StubbornController controller = new StubbornController();
    controller.released.countDown();
    ControllerRunner runner = started(controller);
    awaitIdle(runner);
    assertThat(controller.started.getCount()).isOne();
    isPaused.set(false);
    assertThat(controller.failure.get()).isEqualTo("none");
    runner.stop();
  }

  @Test
  void aKeyThatFailsAfterTheTermIsNotRetried() throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    CountDownLatch closed = new CountDownLatch(1);
    class Deposed implements Controller, Lifecycle {
      @Override
      public void setQueue(ReconcileQueue queue) {
        queue.add(new ObjectKey("default", "a"));
      }

      @Override
      public int workers() {
        return 1;
      }

      @Override
      public Result reconcile(ObjectKey key, ControllerClient client) {
        attempts.incrementAndGet();
        term.end();
        throw new IllegalStateException("the write was rejected");
      }

      @Override
      public void start() {}

      @Override
      public void close() {
        closed.countDown();
      }

      @Override
      public List<Trigger> triggers() {
        return List.of();
      }
    }
    ControllerRunner runner = started(new Deposed());
    eventually(term::hasEnded);

    runner.stop();

    assertThat(closed.getCount()).isZero();
    assertThat(attempts).hasValue(1);
    assertThat(new String(metrics.scrape(), StandardCharsets.UTF_8))
        .contains("workqueue_retries_total{name=\"test\"} 0\n");
  }

  @Test
  void workersStartUpToTheLimitAndEndWithTheLastKey() throws Exception {
    BlockingQueue<Thread> workers = new LinkedBlockingQueue<>();
    CountDownLatch released = new CountDownLatch(1);
    class Busy implements Controller {
      @Override
      public void setQueue(ReconcileQueue queue) {
        for (int i = 0; i < 20; i++) {
          queue.add(new ObjectKey("", "k" + i));
        }
      }

      @Override
      public Result reconcile(ObjectKey key, ControllerClient client) throws InterruptedException {
        workers.add(Thread.currentThread());
        released.await();
        return new Result.Done();
      }

      @Override
      public List<Trigger> triggers() {
        return List.of();
      }
    }
    ControllerRunner runner = started(new Busy());
    eventually(() -> workers.size() == 5);
    assertThat(queueMetrics.summaries().getFirst().state().depth()).isEqualTo(15);

    released.countDown();

    eventually(() -> workers.size() == 20 && workers.stream().noneMatch(Thread::isAlive));
    runner.stop();
  }

  @Test
  void aKeyWhoseReconciliationInterruptsItselfIsRetried() throws Exception {
    CountDownLatch attempts = new CountDownLatch(2);
    class Interrupting implements Controller {
      @Override
      public void setQueue(ReconcileQueue queue) {
        queue.add(new ObjectKey("default", "a"));
      }

      @Override
      public Result reconcile(ObjectKey key, ControllerClient client) throws InterruptedException {
        attempts.countDown();
        throw new InterruptedException();
      }

      @Override
      public List<Trigger> triggers() {
        return List.of();
      }
    }
    ControllerRunner runner = started(new Interrupting());

    assertThat(attempts.await(20, TimeUnit.SECONDS)).isTrue();
    runner.stop();
  }

  @Test
  void anErrorIsReportedAndItsKeyIsRetried() throws Exception {
    CountDownLatch reported = new CountDownLatch(2);
    class Failing implements Controller {
      @Override
      public void setQueue(ReconcileQueue queue) {
        queue.add(new ObjectKey("default", "a"));
      }

      @Override
      public Result reconcile(ObjectKey key, ControllerClient client) {
        Thread.currentThread().setUncaughtExceptionHandler((_, _) -> reported.countDown());
        throw new InternalError();
      }

      @Override
      public List<Trigger> triggers() {
        return List.of();
      }
    }
    ControllerRunner runner = started(new Failing());

    assertThat(reported.await(20, TimeUnit.SECONDS)).isTrue();
    runner.stop();
  }

  @Test
  void anInterruptedStopStillClosesAControllerThatStartsLate() throws Exception {
    AtomicBoolean isClosed = new AtomicBoolean();
    class Late implements Controller, Lifecycle {
      @Override
      public void start() {
        while (!Thread.interrupted()) {
          LockSupport.park();
        }
      }

      @Override
      public Result reconcile(ObjectKey key, ControllerClient client) {
        return new Result.Done();
      }

      @Override
      public void close() {
        isClosed.set(true);
      }

      @Override
      public List<Trigger> triggers() {
        return List.of();
      }
    }
    ControllerRunner runner = runnerOf(new Late());
    Thread start =
        Thread.startVirtualThread(
            new FutureTask<>(
                () -> {
                  runner.start();
                  return true;
                }));

    Thread.currentThread().interrupt();
    runner.stopAfter(start);

    assertThat(isClosed).isTrue();
  }

  @Test
  void nobodyWaitsForAControllerThatCannotStart() throws Exception {
    ControllerRunner runner = runnerOf(new BrokenController());
    try (BackgroundTasks tasks = new BackgroundTasks()) {
      tasks.start("test", runner::start);
      awaitIdle(runner);
      assertThat(client.writes).isEmpty();
    }
  }

  private static final class BrokenController implements Controller {
    @Override
    public void setQueue(ReconcileQueue queue) {
      throw new IllegalStateException("broken");
    }

    @Override
    public Result reconcile(ObjectKey key, ControllerClient client) {
      return new Result.Done();
    }

    @Override
    public List<Trigger> triggers() {
      return List.of();
    }
  }

  /// The timeout of the class is its deadline.
  private static void awaitIdle(ControllerRunner runner) throws InterruptedException {
    while (!runner.isIdle()) {
      Thread.sleep(5);
    }
  }

  @Test
  void aControllerThatDoesNotEndIsLeftBehindAndWritesNothingMore() throws Exception {
    StubbornController controller = new StubbornController();
    ControllerRunner runner = started(controller);
    controller.started.await();
    runner.stop();
    controller.released.countDown();
    assertThat(controller.failure.get(60, TimeUnit.SECONDS))
        .contains("no longer runs on this server");
    assertThat(client.writes).isEmpty();
  }

  /// Records its calls.
  private record PodController(BlockingQueue<String> calls) implements Controller, Lifecycle {
    PodController {
      calls.add("create");
    }

    @Override
    public List<Trigger> triggers() {
      return List.of(Trigger.self(GroupVersionResource.core("pods")));
    }

    @Override
    public int workers() {
      return 1;
    }

    @Override
    public void start() {
      calls.add("start");
    }

    @Override
    public Result reconcile(ObjectKey key, ControllerClient client) {
      calls.add(key.name());
      return new Result.Done();
    }

    @Override
    public void close() {
      calls.add("close");
    }
  }

  private static void report(ObjectReader.Observer informer, String name) {
    informer.changed(
        new ObjectKey("", name), ObjectValue.empty().withAt(Value.of(name), "metadata", "name"));
  }

  @Test
  void aStandbyControllerTakesOverWithTheNewestChangeOnceItsInformersHaveCaughtUp()
      throws Exception {
    BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    Server server = serverOf(() -> new PodController(calls));
    server.standby().update(() -> true);
    ObjectReader.Observer pods = followed.take();
    report(pods, "old");
    report(pods, "new");
    assertThat(calls).containsExactly("create");
    assertThat(queueMetrics.summaries()).isEmpty();

    server.informers().retain();
    try (BackgroundTasks tasks = new BackgroundTasks()) {
      tasks.start("test", server.runner()::start);
      CountDownLatch flushed = flushes.take();
      assertThat(calls).containsExactly("create", "start");
      flushed.countDown();
      awaitIdle(server.runner());
    }
    server.runner().stop();

    assertThat(calls).containsExactly("create", "start", "new", "old", "close");
    assertThat(followed).as("further informers").isEmpty();
  }

  @Test
  void aStandbyControllerIsReplacedWhenItHasTooManyKeysOfDeletedObjects() throws Exception {
    BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    StandbyControllers standby = serverOf(() -> new PodController(calls)).standby();
    standby.update(() -> false);
    assertThat(calls).as("on the leader").isEmpty();
    standby.update(() -> true);
    ObjectReader.Observer pods = followed.take();
    List<String> names =
        IntStream.rangeClosed(0, StandbyControllers.MIN_DELETIONS).mapToObj(i -> "p" + i).toList();

    names.forEach(name -> report(pods, name));
    standby.update(() -> true);
    assertThat(calls).containsExactly("create");

    names.forEach(name -> pods.removed(new ObjectKey("", name)));
    standby.update(() -> true);
    assertThat(calls).containsExactly("create", "close", "create");
  }

  @Test
  void aStandbyControllerWhoseQueueHasOverflowedIsNeverUsed() throws Exception {
    BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    StandbyControllers standby = serverOf(() -> new PodController(calls)).standby();
    standby.update(() -> true);

    overflow(followed.take());
    standby.update(() -> true);
    assertThat(calls).containsExactly("create", "close", "create");

    overflow(followed.take());
    assertThat(standby.take("test")).isEmpty();
    assertThat(calls).endsWith("close");
  }

  private static void overflow(ObjectReader.Observer informer) {
    String name = "n".repeat(1 << 20);
    for (long i = 0; i * name.length() <= HeapPlan.STANDBY_KEYS.bytes(); i++) {
      informer.changed(
          new ObjectKey("n" + i, name),
          ObjectValue.of(
              "metadata",
              ObjectValue.builder().put("namespace", "n" + i).put("name", name).build()));
    }
  }
}
