package io.binnacle.controllermanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.registry.ObjectHandle;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Polling;
import io.binnacle.threads.WorkPriority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SharedInformerTest {
  private static final Function<ObjectValue, List<String>> COLOUR = SharedInformerTest::colour;

  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");

  private final SharedInformer informer = new SharedInformer(CONFIG_MAPS, () -> {});
  private final WorkQueueMetrics metrics = new WorkQueueMetrics(new MetricRegistry());
  private final WorkQueue queue = newQueue();
  private final AtomicInteger parses = new AtomicInteger();
  private final List<String> changes = new ArrayList<>();

  @BeforeEach
  void sync() {
    informer.synced();
  }

  private WorkQueue newQueue() {
    return new WorkQueue(metrics.recorder("test"), ServerTime.system());
  }

  private static List<ObjectKey> keyByColour(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return after.or(() -> before).stream()
        .flatMap(object -> colour(object).stream())
        .map(SharedInformerTest::key)
        .toList();
  }

  private static List<String> colour(ObjectValue object) {
    return object.text("data", "colour").stream().toList();
  }

  private static ObjectKey key(String name) {
    return new ObjectKey("ns", name);
  }

  private void report(String name, long revision, String colour) {
    informer.changed(
        key(name),
        ObjectValue.empty()
            .withAt(Value.of(Long.toString(revision)), "metadata", "resourceVersion")
            .withAt(Value.of(colour), "data", "colour"));
  }

  private Runnable subscribe() {
    return informer.subscribe(
        (before, after) -> {
          changes.add(
              before.map(SharedInformerTest::colour) + " " + after.map(SharedInformerTest::colour));
          return List.of();
        },
        queue);
  }

  /// Runs tasks that add indexes or subscriptions, while a pass over two objects keeps them
  /// waiting.
  private List<Future<?>> admitTogether(List<Runnable> tasks) throws Exception {
    informer.changed(new CountedObject(key("a"), parses));
    informer.changed(new CountedObject(key("b"), parses));
    Semaphore firstPass = new Semaphore(0);
    List<Thread> threads = new ArrayList<>();
    threads.add(
        Thread.ofVirtual()
            .start(
                () ->
                    informer.index(
                        _ -> {
                          firstPass.acquireUninterruptibly();
                          return List.of();
                        })));
    Polling.eventually(Duration.ofMinutes(1), firstPass::hasQueuedThreads);
    List<Future<?>> outcomes = new ArrayList<>();
    for (Runnable task : tasks) {
      FutureTask<?> outcome = new FutureTask<>(task, null);
      outcomes.add(outcome);
      Thread waiting = Thread.ofVirtual().start(outcome);
      threads.add(waiting);
      Polling.eventually(Duration.ofMinutes(1), () -> waiting.getState() == Thread.State.WAITING);
    }
    firstPass.release(2);
    for (Thread thread : threads) {
      thread.join();
    }
    return outcomes;
  }

  @Test
  void indexesThatWaitTogetherAreBuiltInOnePass() throws Exception {
    Queue<String> read = new ConcurrentLinkedQueue<>();
    Runnable index =
        () ->
            informer.index(
                object -> {
                  read.addAll(colour(object));
                  return List.of();
                });

    admitTogether(List.of(index, index, index));

    assertThat(read).hasSize(6);
    assertThat(parses).as("this pass and the one before it").hasValue(4);
  }

  @Test
  void aSubscriberWhosePassFailsIsNotPartOfTheNextOne() throws Exception {
    Runnable failingIndex =
        () ->
            informer.index(
                _ -> {
                  throw new InternalError();
                });

    List<Future<?>> outcomes = admitTogether(List.of(this::subscribe, failingIndex));

    assertThat(outcomes).extracting(Future::state).containsOnly(Future.State.FAILED);
    informer.index(COLOUR);
    assertThat(changes).as("after another pass").isEmpty();
  }

  @Test
  void anIndexFollowsTheChanges() {
    report("a", 1, "red");
    Informer.Index byColour = informer.index(COLOUR);
    assertThat(informer.index(COLOUR)).isSameAs(byColour);
    report("b", 2, "red");
    assertThat(byColour.get("red")).hasSize(2);
    report("a", 3, "blue");
    assertThat(byColour.get("red")).hasSize(1);
    assertThat(byColour.get("blue")).hasSize(1);
    informer.removed(key("b"));
    assertThat(byColour.get("red")).isEmpty();
  }

  @Test
  void anIndexHasTheNewestVersionsInOrderForOneObjectAndForMore() {
    Informer.Index byColour = informer.index(COLOUR);
    report("b", 1, "red");
    report("b", 2, "red");
    assertThat(byColour.get("red")).map(SharedInformer::revision).containsExactly(2L);
    report("a", 3, "red");
    assertThat(byColour.get("red")).map(SharedInformer::revision).containsExactly(3L, 2L);
    informer.removed(key("b"));
    report("a", 4, "red");
    assertThat(byColour.get("red")).map(SharedInformer::revision).containsExactly(4L);
    report("a", 5, "blue");
    informer.removed(key("a"));
    assertThat(byColour.get("red")).isEmpty();
    assertThat(byColour.get("blue")).isEmpty();
  }

  @Test
  void anIndexThatFailsDoesNotDisturbOthers() {
    Informer.Index defective =
        informer.index(object -> List.of(object.text("data", "size").orElseThrow()));
    Informer.Index byColour = informer.index(COLOUR);
    subscribe();
    report("a", 1, "red");
    assertThat(defective.get("")).isEmpty();
    assertThat(byColour.get("red")).hasSize(1);
    assertThat(changes).hasSize(1);
  }

  @Test
  void aStackOverflowInAnIndexOrATriggerDoesNotDisturbOthers() {
    informer.index(
        _ -> {
          throw new StackOverflowError();
        });
    informer.subscribe(
        (_, _) -> {
          throw new StackOverflowError();
        },
        queue);
    subscribe();
    report("a", 1, "red");
    assertThat(changes).hasSize(1);
  }

  @Test
  void listsOnlyTheRequestedNamespace() {
    report("a", 1, "red");
    informer.changed(new ObjectKey("ns2", "a"), ObjectValue.empty());
    informer.changed(new ObjectKey("n", "z"), ObjectValue.empty());
    assertThat(informer.list("ns")).hasSize(1);
    assertThat(informer.list("")).hasSize(3);
  }

  @Test
  void subscribersSeeWhatExistsAndEachChangeOnce() {
    report("a", 1, "red");
    Runnable end = subscribe();
    report("a", 2, "blue");
    report("a", 2, "blue");
    informer.removed(key("a"));
    end.run();
    report("a", 3, "red");
    assertThat(changes)
        .containsExactly(
            "Optional.empty Optional[[red]]",
            "Optional[[red]] Optional[[blue]]",
            "Optional[[blue]] Optional.empty");
  }

  @Test
  void removesObjectsThatAreNotReportedAfterARestart() {
    report("a", 1, "red");
    report("b", 2, "red");
    informer.synced();
    subscribe();
    changes.clear();
    informer.restarted();
    report("b", 2, "red");
    informer.synced();
    assertThat(informer.get(key("a"))).isEqualTo(Optional.empty());
    assertThat(informer.get(key("b"))).isPresent();
    assertThat(changes).containsExactly("Optional[[red]] Optional.empty");
  }

  @Test
  void aWriteIsReceivedWhenTheIndexesHaveIt() throws Exception {
    List<Boolean> received = new ArrayList<>();
    informer.index(
        object -> {
          received.add(hasReceived(5));
          return List.of();
        });
    report("a", 5, "red");
    assertThat(received).containsExactly(false);
    assertThat(hasReceived(5)).isTrue();
  }

  private boolean hasReceived(long revision) {
    try {
      return informer.awaitRevision(revision, 0);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void writesAreAwaited() throws Exception {
    assertThat(informer.awaitRevision(5, 0)).isFalse();
    Thread writer = Thread.ofVirtual().start(() -> report("a", 5, "red"));
    assertThat(informer.awaitRevision(5, TimeUnit.SECONDS.toNanos(60))).isTrue();
    writer.join();
    assertThat(informer.awaitDeletion(key("a"), "uid", 0)).as("another uid").isTrue();
    informer.changed(key("a"), ObjectValue.empty().withAt(Value.of("uid"), "metadata", "uid"));
    assertThat(informer.awaitDeletion(key("a"), "uid", 0)).isFalse();
    informer.removed(key("a"));
    assertThat(informer.awaitDeletion(key("a"), "uid", 0)).isTrue();
  }

  private record CountedObject(ObjectKey key, AtomicInteger parses) implements ObjectHandle {
    @Override
    public long revision() {
      return 1;
    }

    @Override
    public ObjectValue value() {
      parses.incrementAndGet();
      if (key.name().equals("damaged")) {
        throw new IllegalArgumentException("not JSON");
      }
      return ObjectValue.empty().withAt(Value.of(key.name()), "data", "colour");
    }
  }

  @Test
  void aLargeInformerWaitsForAllControllersAndParsesEachObjectOnce() {
    CompletableFuture<Void> waiting = new CompletableFuture<>();
    CompletableFuture<Void> subscribed = new CompletableFuture<>();
    SharedInformer large =
        new SharedInformer(
            CONFIG_MAPS,
            () -> {
              waiting.complete(null);
              subscribed.join();
            });
    Informer.Index early = large.index(COLOUR);
    for (int i = 0; i < SharedInformer.MANY_OBJECTS; i++) {
      large.changed(new CountedObject(key("n" + i), parses));
    }
    CompletableFuture<Void> sync =
        CompletableFuture.runAsync(large::synced, Thread::startVirtualThread);
    waiting.join();
    Informer.Index late = large.index(_ -> List.of("all"));
    List<WorkQueue> queues = List.of(newQueue(), newQueue());
    queues.forEach(each -> large.subscribe(SharedInformerTest::keyByColour, each));
    assertThat(large.hasSynced()).isFalse();

    subscribed.complete(null);
    sync.join();

    assertThat(large.hasSynced()).isTrue();
    assertThat(parses).hasValue(SharedInformer.MANY_OBJECTS);
    assertThat(early.get("n7")).hasSize(1);
    assertThat(late.get("all")).hasSize(SharedInformer.MANY_OBJECTS);
    assertThat(queues).allMatch(each -> each.state().depth() == SharedInformer.MANY_OBJECTS);
  }

  @Test
  void theNewestOfManyExistingObjectsGoAheadOfTheBacklog() {
    for (int i = 1; i <= SharedInformer.MANY_OBJECTS; i++) {
      report("a" + i, i, "a" + i);
    }
    report("z", 1_000_000, "new");

    informer.subscribe(SharedInformerTest::keyByColour, queue);

    assertThat(queue.poll()).hasValue(key("new"));
    assertThat(queue.priorityOf(key("new"))).isEqualTo(WorkPriority.BACKGROUND);
    assertThat(queue.poll().map(queue::priorityOf)).hasValue(WorkPriority.BACKLOG);
  }

  @Test
  void anIndexThatATriggerAddsDuringTheSyncIsCompleteAfterwards() {
    SharedInformer large = new SharedInformer(CONFIG_MAPS, () -> {});
    for (int i = 0; i < SharedInformer.MANY_OBJECTS; i++) {
      large.changed(new CountedObject(key("n" + i), parses));
    }
    for (WorkQueue each : List.of(newQueue(), newQueue())) {
      large.subscribe(
          (_, _) -> {
            large.index(COLOUR);
            return List.of();
          },
          each);
    }
    large.synced();
    assertThat(large.index(COLOUR).get("n0")).hasSize(1);
  }

  @Test
  void anInformerThatHasLostItsIndexesInTheFirstPassNeverSyncs() {
    SharedInformer starting = new SharedInformer(CONFIG_MAPS, () -> {});
    starting.index(COLOUR);
    starting.changed(new CountedObject(key("a"), parses));
    WorkQueue defective =
        new WorkQueue(
            metrics.recorder("defective"),
            ServerTime.system(),
            _ -> {
              throw new UnsupportedOperationException();
            });
    starting.subscribe(SharedInformerTest::keyByColour, defective);
    assertThatThrownBy(starting::synced).isInstanceOf(UnsupportedOperationException.class);

    starting.restarted();
    starting.changed(new CountedObject(key("a"), parses));

    assertThatThrownBy(starting::synced).hasCauseInstanceOf(UnsupportedOperationException.class);
    assertThat(starting.hasSynced()).isFalse();
  }

  @Test
  void anObjectThatCannotBeParsedDoesNotHideOthers() {
    informer.changed(new CountedObject(key("damaged"), parses));
    report("z", 2, "red");
    assertThat(informer.index(COLOUR).get("red")).hasSize(1);
  }

  @Test
  void aChangeIsReconciledBeforeTheExistingObjects() {
    report("a", 1, "red");
    informer.subscribe(SharedInformerTest::keyByColour, queue);
    report("b", 2, "blue");
    assertThat(queue.poll()).contains(key("blue"));
    assertThat(queue.poll()).contains(key("red"));
  }

  @Test
  void aBatchWakesAControllerOnceAndCountsAsReceivedWhenItsKeysAreQueued() {
    List<Boolean> signals = new ArrayList<>();
    queue.onReady(() -> signals.add(hasReceived(1)));
    informer.subscribe(SharedInformerTest::keyByColour, queue);
    informer.inBatch(
        () -> {
          report("a", 1, "red");
          report("b", 2, "blue");
          report("c", 3, "red");
        });
    assertThat(signals).containsExactly(false);
    assertThat(queue.state().depth()).isEqualTo(2);
    assertThat(hasReceived(3)).isTrue();
  }

  private record SizedObject(ObjectKey key, long revision, ObjectValue value, long heapSize)
      implements ObjectHandle {}

  @Test
  void aLookupReservesWhatItsObjectsTakeBeyondOrdinaryOnes() {
    Informer.Index byColour = informer.index(COLOUR);
    for (int i = 0; i < 1000; i++) {
      String colour = i < 10 ? "huge" : "ordinary";
      ObjectValue value = ObjectValue.empty().withAt(Value.of(colour), "data", "colour");
      informer.changed(new SizedObject(key("n" + i), i, value, i < 10 ? 1 << 20 : 50 << 10));
    }
    RequestMemory memory = new MemoryBudget(6 << 20, Duration.ZERO).open("client", 0);

    assertThat(memory.during(() -> byColour.get("ordinary"))).hasSize(990);
    assertThat(memory.during(() -> informer.get(key("n0")))).isPresent();
    assertThatThrownBy(() -> memory.during(() -> byColour.get("huge")))
        .isInstanceOf(ApiException.class);
    assertThat(byColour.get("huge")).hasSize(10);
  }

  /// An object whose file the store cannot read.
  private record FailingObject(ObjectKey key, long revision) implements ObjectHandle {
    @Override
    public ObjectValue value() {
      throw new UncheckedIOException(new IOException("Input/output error"));
    }
  }

  @Test
  void aChangeThatCouldNotBeReadIsPassedOnWhenItIsReportedAgain() {
    report("a", 1, "red");
    Informer.Index byColour = informer.index(COLOUR);
    assertThatThrownBy(() -> informer.changed(new FailingObject(key("a"), 2)))
        .isInstanceOf(UncheckedIOException.class);

    informer.restarted();
    report("a", 2, "blue");
    informer.synced();

    assertThat(byColour.get("red")).isEmpty();
    assertThat(byColour.get("blue")).hasSize(1);
  }

  @Test
  void anIndexIsNotBuiltWithoutAnObjectWhoseFileFails() {
    informer.changed(new FailingObject(key("a"), 1));

    assertThatThrownBy(() -> informer.index(COLOUR)).isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void anIndexReleasesTheHandlesFromBeforeARestart() {
    AtomicInteger oldParses = new AtomicInteger();
    informer.changed(new CountedObject(key("a"), oldParses));
    Informer.Index byColour = informer.index(COLOUR);
    subscribe();
    changes.clear();
    oldParses.set(0);

    informer.restarted();
    informer.changed(new CountedObject(key("a"), parses));
    informer.synced();

    assertThat(byColour.get("a").getFirst().text("data", "colour")).hasValue("a");
    assertThat(oldParses).hasValue(0);
    assertThat(changes).isEmpty();
  }
}
