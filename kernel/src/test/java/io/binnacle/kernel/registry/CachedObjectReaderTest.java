package io.binnacle.kernel.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kernel.catalog.MadeUpResource;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.TestRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class CachedObjectReaderTest {
  private static final GroupVersionResource GIZMOS = RegistryFixture.GIZMOS.address();

  /// Records its calls, and the thread of the last one.
  private static class Recorder implements ObjectReader.Observer {
    final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    volatile Thread thread = Thread.currentThread();

    private void record(String call) {
      thread = Thread.currentThread();
      calls.add(call);
    }

    @Override
    public void changed(ObjectKey key, ObjectValue object) {
      record(key.name() + "=" + object.text("data", "text").orElseThrow());
    }

    @Override
    public void removed(ObjectKey key) {
      record("removed " + key.name());
    }

    @Override
    public void synced() {
      record("synced");
    }

    @Override
    public void restarted() {
      record("restarted");
    }

    void expect(String... expected) throws InterruptedException {
      for (String call : expected) {
        assertThat(calls.take()).isEqualTo(call);
      }
    }
  }

  private static CachedObjectReader readerOf(
      RegistryFixture registry, Supplier<ResourceCatalog> catalog) {
    return new CachedObjectReader(
        catalog, CompletableFuture.completedStage(registry.store), ServerTime.system());
  }

  @Test
  void theReadsOfARequestQueryTheStoreOnce() throws Exception {
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects = readerOf(registry, () -> MadeUpResource.CATALOG)) {
      registry.create("ns/a", "1");
      registry.create("ns/b", "1");
      IntSupplier threeReads = () -> revisionReads(registry, objects, "ns/a", "ns/b", "ns/a");

      assertThat(ReadBarrier.during(threeReads::getAsInt)).isEqualTo(1);
      assertThat(ReadBarrier.during(threeReads::getAsInt)).as("the next request").isEqualTo(1);
      assertThat(threeReads.getAsInt()).as("outside of a request").isEqualTo(3);
    }
  }

  @Test
  void aRequestQueriesTheStoreAgainForAMissingObjectAndAfterANestedRequest() throws Exception {
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects = readerOf(registry, () -> MadeUpResource.CATALOG)) {
      registry.create("ns/a", "1");
      IntSupplier read = () -> revisionReads(registry, objects, "ns/a");

      List<Integer> counts =
          ReadBarrier.during(
              () ->
                  List.of(
                      read.getAsInt(),
                      revisionReads(registry, objects, "ns/missing"),
                      ReadBarrier.during(read::getAsInt),
                      read.getAsInt(),
                      read.getAsInt()));

      assertThat(counts).containsExactly(1, 1, 1, 1, 0);
    }
  }

  /// Reads objects, and returns how often the store was asked for its revision.
  private static int revisionReads(
      RegistryFixture registry, CachedObjectReader objects, String... keys) {
    int before = registry.backend.revisionsAsked.get();
    for (String key : keys) {
      assertThatNoException().isThrownBy(() -> objects.get(GIZMOS, RegistryFixture.key(key)));
    }
    return registry.backend.revisionsAsked.get() - before;
  }

  @Test
  void anObserverGetsEveryChangeInOrderAndHasNoThreadInBetween() throws Exception {
    Random random = new Random(TestRun.current().seed(CachedObjectReaderTest.class));
    Recorder observer = new Recorder();
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects = readerOf(registry, () -> MadeUpResource.CATALOG);
        ObjectReader.Following _ = objects.follow(GIZMOS, observer)) {
      observer.expect("synced");
      for (int round = 0; round < 100; round++) {
        List<String> expected = new ArrayList<>();
        for (int i = random.nextInt(1, 6); i > 0; i--) {
          registry.put("ns/a", true, round + "." + i);
          expected.add("a=" + round + "." + i);
        }
        observer.expect(expected.toArray(String[]::new));
        if (random.nextBoolean()) {
          observer.thread.join();
        }
      }
    }
  }

  @Test
  void aFlushWaitsUntilASlowObserverHasAllCachedChanges() throws Exception {
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    Recorder observer =
        new Recorder() {
          @Override
          public void changed(ObjectKey key, ObjectValue object) {
            super.changed(key, object);
            released.join();
          }
        };
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects = readerOf(registry, () -> MadeUpResource.CATALOG);
        ObjectReader.Following _ = objects.follow(GIZMOS, observer)) {
      observer.expect("synced");
      registry.create("ns/a", "1");
      observer.expect("a=1");
      registry.create("ns/b", "1");
      assertThat(objects.get(GIZMOS, new ObjectKey("ns", "b"))).isPresent();

      CountDownLatch flushed = objects.flush(observer);
      assertThat(flushed.getCount()).isOne();
      released.complete(true);
      flushed.await();

      assertThat(observer.calls).containsExactly("b=1");
    }
  }

  private static final class LabelRecorder extends Recorder {
    @Override
    public Set<String> observedFields() {
      return Set.of("metadata.labels", "missing.field");
    }
  }

  @Test
  void anObserverGetsOnlyTheUpdatesOfItsFieldsUnlessResponsesWaitForIt() throws Exception {
    Recorder observer = new LabelRecorder();
    Recorder awaited = new LabelRecorder();
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects = readerOf(registry, () -> MadeUpResource.CATALOG);
        ObjectReader.Following _ = objects.follow(GIZMOS, observer);
        ObjectReader.Following _ = objects.followBeforeResponse(GIZMOS, awaited)) {
      observer.expect("synced");
      awaited.expect("synced");

      registry.create("ns/a", "new");
      registry.put("ns/a", true, "heartbeat");
      registry.put("ns/a", false, "relabeled");
      registry.delete("ns/a");

      observer.expect("a=new", "a=relabeled", "removed a");
      awaited.expect("a=new", "a=heartbeat", "a=relabeled", "removed a");
    }
  }

  @Test
  void updatesOfOtherFieldsWakeNoObserver() throws Exception {
    AtomicInteger wakeUps = new AtomicInteger();
    var start = new ObjectStore.WatchStart.Everything(new ListVersion.Latest());
    try (RegistryFixture registry = new RegistryFixture();
        Watcher watcher = registry.watch("", _ -> true, start)) {
      watcher.markInternal(ObservedFields.of(new LabelRecorder()));
      watcher.onMore(wakeUps::incrementAndGet);
      wakeUps.set(0);

      registry.create("ns/a", "new");
      for (int i = 0; i < 100; i++) {
        registry.put("ns/a", true, "heartbeat " + i);
      }

      assertThat(registry.list(new ListVersion.Latest(), "")).containsExactly("ns/a=heartbeat 99");
      assertThat(wakeUps).hasValue(1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anObserverThatFailsGetsAllObjectsAgain(boolean overflowsStack) throws Exception {
    Recorder observer =
        new Recorder() {
          @Override
          public void removed(ObjectKey key) {
            if (overflowsStack) {
              throw new StackOverflowError();
            }
            throw new IllegalStateException("broken");
          }
        };
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects = readerOf(registry, () -> MadeUpResource.CATALOG)) {
      registry.create("ns/a", "1");
      registry.create("ns/b", "2");
      objects.follow(GIZMOS, observer);
      observer.expect("a=1", "b=2", "synced");

      registry.delete("ns/a");

      observer.expect("restarted", "b=2", "synced");
    }
  }

  @Test
  void anObserverThatAnErrorHasEndedIsNoLongerSynced() throws Exception {
    Recorder observer =
        new Recorder() {
          @Override
          public void removed(ObjectKey key) {
            Thread.currentThread().setUncaughtExceptionHandler((_, _) -> calls.add("uncaught"));
            throw new InternalError();
          }
        };
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects = readerOf(registry, () -> MadeUpResource.CATALOG)) {
      registry.create("ns/a", "1");
      ObjectReader.Following following = objects.follow(GIZMOS, observer);
      observer.expect("a=1", "synced");

      registry.delete("ns/a");

      observer.expect("uncaught");
      assertThat(following.synced()).isFalse();
    }
  }

  @Test
  void anObserverContinuesWithoutARestartWhenClientWatchesEnd() throws Exception {
    Recorder observer = new Recorder();
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects = readerOf(registry, () -> MadeUpResource.CATALOG);
        ObjectReader.Following _ = objects.follow(GIZMOS, observer)) {
      observer.expect("synced");

      registry.store.endWatches();
      registry.create("ns/a", "1");

      observer.expect("a=1");
    }
  }

  @Test
  void closingWaitsForTheCallUnderWayAndDropsTheRestOfItsBatch() throws Exception {
    Thread closer = Thread.currentThread();
    AtomicBoolean isClosing = new AtomicBoolean();
    AtomicBoolean isClosed = new AtomicBoolean();
    Recorder observer =
        new Recorder() {
          @Override
          public void changed(ObjectKey key, ObjectValue object) {
            super.changed(key, object);
            RegistryFixture.eventually(
                () -> isClosing.get() && closer.getState() == Thread.State.TIMED_WAITING);
            calls.add(isClosed.get() ? "returned late" : "returned");
          }
        };
    try (RegistryFixture registry = new RegistryFixture()) {
      registry.create("ns/a", "1");
      registry.create("ns/b", "2");
      CachedObjectReader objects = readerOf(registry, () -> MadeUpResource.CATALOG);
      ObjectReader.Following following = objects.follow(GIZMOS, observer);
      observer.expect("a=1");
      following.close();

      isClosing.set(true);
      objects.close();
      isClosed.set(true);

      assertThat(observer.thread.join(Duration.ofSeconds(30))).isTrue();
      assertThat(observer.calls).containsExactly("returned");
    }
  }

  @Test
  void aResourceHasNoObjectsUntilItIsServed() throws Exception {
    Recorder observer = new Recorder();
    AtomicReference<ResourceCatalog> catalog =
        new AtomicReference<>(
            ResourceCatalog.of(
                KubernetesRelease.DEFAULT.defaults(), List.of(), MadeUpResource.CATALOG.schemas()));
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects = readerOf(registry, catalog::get);
        ObjectReader.Following _ = objects.followWhenServed(GIZMOS, observer)) {
      registry.create("ns/a", "1");
      observer.expect("synced");
      objects.wakeWatches();

      catalog.set(MadeUpResource.CATALOG);
      objects.wakeWatches();

      observer.expect("restarted", "a=1", "synced");
    }
  }

  @Test
  void aNameWithASlashDoesNotReachIntoANamespace() throws Exception {
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects = readerOf(registry, () -> MadeUpResource.CATALOG)) {
      registry.create("ns/map", "text");
      assertThat(objects.get(GIZMOS, new ObjectKey("ns", "map"))).isPresent();
      assertThat(objects.get(GIZMOS, new ObjectKey("", "ns/map"))).isEmpty();
      assertThat(objects.getCached(GIZMOS, new ObjectKey("", "ns/map"))).isEmpty();
    }
  }
}
