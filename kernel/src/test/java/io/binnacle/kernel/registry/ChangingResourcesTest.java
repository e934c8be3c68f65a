package io.binnacle.kernel.registry;

import static io.binnacle.kernel.registry.CustomResourcesFixture.GADGETS;
import static io.binnacle.kernel.registry.CustomResourcesFixture.WIDGETS;
import static io.binnacle.kernel.registry.CustomResourcesFixture.list;
import static io.binnacle.kernel.registry.CustomResourcesFixture.put;
import static io.binnacle.kernel.registry.CustomResourcesFixture.stored;
import static io.binnacle.kernel.registry.RegistryFixture.GIZMOS;
import static io.binnacle.kernel.registry.RegistryFixture.events;
import static io.binnacle.kernel.registry.RegistryFixture.eventually;
import static io.binnacle.kernel.registry.RegistryFixture.failure;
import static io.binnacle.kernel.registry.RegistryFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.registry.ObjectStore.WatchStart;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Custom resources that come, change and go while the server runs.
class ChangingResourcesTest {
  private static final int WRITES = 4_000;

  private RegistryFixture fixture;

  @BeforeEach
  void start() throws Exception {
    fixture = new RegistryFixture();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private Watcher watch(ResourceDefinition resource, WatchStart start) {
    return fixture.store.watch(resource, "", _ -> true, start, soon());
  }

  private static WatchStart now() {
    return new WatchStart.Now(new ListVersion.Latest());
  }

  @Test
  void everyChangeIsSeenOnceAndListsAreExactWhileResourcesComeChangeAndGo() throws Exception {
    long seed = System.nanoTime();
    System.out.println("ChangingResourcesTest seed " + seed);
    Random random = new Random(seed);
    List<ResourceDefinition> custom =
        List.of(GADGETS, WIDGETS, CustomResourcesFixture.resource("levers"));
    List<ResourceDefinition> all = new ArrayList<>(custom);
    all.add(GIZMOS);
    WrittenObjects written = new WrittenObjects(fixture, all);
    Map<ResourceDefinition, CompletableFuture<List<String>>> followers = new LinkedHashMap<>();
    CompletableFuture<Boolean> writer = new CompletableFuture<>();
    for (ResourceDefinition resource : all) {
      followers.put(resource, started(() -> follow(resource, written, writer)));
    }
    Thread.startVirtualThread(
        () -> {
          Random writes = new Random(seed + 1);
          try {
            for (int i = 0; i < WRITES; i++) {
              written.writeOne(writes, i);
            }
            writer.complete(true);
          } catch (StorageException e) {
            writer.completeExceptionally(e);
          }
        });

    Map<ResourceDefinition, StoredResource> served = new HashMap<>();
    while (!writer.isDone()) {
      ResourceDefinition changed = custom.get(random.nextInt(custom.size()));
      switch (random.nextInt(4)) {
        case 0 -> served.remove(changed);
        case 1 -> served.put(changed, stored(changed));
        default -> served.put(changed, stored(changed, new TestConversion()));
      }
      fixture.serve(served.values());
      for (ResourceDefinition resource : served.keySet()) {
        written.check(resource, fixture.store.snapshot(resource, new ListVersion.Latest(), soon()));
      }
    }
    custom.forEach(resource -> served.putIfAbsent(resource, stored(resource)));
    fixture.serve(served.values());

    assertThat(writer.get()).isTrue();
    for (Map.Entry<ResourceDefinition, CompletableFuture<List<String>>> follower :
        followers.entrySet()) {
      assertThat(follower.getValue().get(60, TimeUnit.SECONDS))
          .as("seed %d, %s", seed, follower.getKey().address().resource())
          .isEqualTo(written.events(follower.getKey()));
    }
  }

  private interface Work<T> {
    T run() throws Exception;
  }

  private static <T> CompletableFuture<T> started(Work<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Thread.startVirtualThread(
        () -> {
          try {
            result.complete(work.run());
          } catch (Exception | AssertionError e) {
            result.completeExceptionally(e);
          }
        });
    return result;
  }

  /// Watches as a client does: after each end it goes on from what it was told last.
  private List<String> follow(
      ResourceDefinition resource, WrittenObjects written, CompletableFuture<Boolean> writer)
      throws Exception {
    List<String> seen = new ArrayList<>();
    long last = 0;
    int watches = 0;
    while (!writer.isDone() || seen.size() < written.events(resource).size()) {
      try (Watcher watcher = watch(resource, new WatchStart.After(last))) {
        watches++;
        boolean ended = false;
        while (!ended && (!writer.isDone() || seen.size() < written.events(resource).size())) {
          Watcher.Batch batch = watcher.poll(10, TimeUnit.MILLISECONDS);
          batch.events().forEach(event -> seen.add(RegistryFixture.told(event)));
          assertThat(batch.failure()).isEmpty();
          assertThat(batch.revision()).isGreaterThanOrEqualTo(last);
          last = batch.revision();
          ended = batch.ended();
        }
      } catch (ApiException notServed) {
        assertThat(notServed.status().code()).isEqualTo(404);
        LockSupport.parkNanos(200_000);
      }
    }
    if (resource.equals(GIZMOS)) {
      assertThat(watches).as("watches of a resource that never changed").isEqualTo(1);
    }
    return seen;
  }

  @Test
  void aListNeverLacksObjectsWhileADefinitionChanges() throws Exception {
    put(fixture, GADGETS, "ns/one", "x");
    fixture.serve(List.of(stored(GADGETS)));
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    AtomicInteger lists = new AtomicInteger();
    CompletableFuture<Integer> reader =
        started(
            () -> {
              while (!done.isDone()) {
                for (ListVersion version :
                    List.of(new ListVersion.Any(), new ListVersion.Latest())) {
                  assertThat(
                          RegistryFixture.texts(
                              fixture.store.snapshot(GADGETS, version, soon()).in("")))
                      .containsExactly("ns/one=x");
                  lists.incrementAndGet();
                }
              }
              return lists.get();
            });
    eventually(() -> lists.get() > 0 || reader.isDone());
    for (int i = 0; i < 500; i++) {
      fixture.serve(
          List.of(stored(GADGETS, i % 2 == 0 ? new TestConversion() : StorageConversion.none())));
    }
    done.complete(true);
    assertThat(reader.get(60, TimeUnit.SECONDS)).isPositive();
  }

  @Test
  void aReadDuringWhichADefinitionChangesSeesTheNewestObjects() throws Exception {
    fixture.serve(List.of(stored(GADGETS)));
    AtomicBoolean first = new AtomicBoolean(true);
    fixture.backend.beforeRevision =
        () -> {
          if (first.getAndSet(false)) {
            fixture.serve(List.of(stored(GADGETS, new TestConversion())));
            put(fixture, GADGETS, "ns/one", "x");
          }
        };
    assertThat(list(fixture, GADGETS)).containsExactly("ns/one=x");
  }

  /// Its client goes on from what it was told last.
  @Test
  void aWatchThatEndsWithADefinitionGetsNoLaterRevisions() throws Exception {
    fixture.serve(List.of(stored(GADGETS), stored(WIDGETS, new TestConversion())));
    List<Watcher> watchers = List.of(watch(GADGETS, now()), watch(WIDGETS, now()));
    fixture.serve(List.of(stored(GADGETS, new TestConversion())));
    long later = put(fixture, GADGETS, "ns/one", "x");
    assertThat(list(fixture, GADGETS)).containsExactly("ns/one=x");
    for (Watcher watcher : watchers) {
      Watcher.Batch end = watcher.poll(10, TimeUnit.SECONDS);
      assertThat(end.ended()).isTrue();
      assertThat(end.failure()).isEmpty();
      assertThat(end.revision()).isLessThan(later);
    }
  }

  @Test
  void aWatchFromTheStoresHistoryFailsWithTheConversion() throws Exception {
    TestConversion conversion = new TestConversion();
    long old = put(fixture, GADGETS, "ns/one", "bad");
    put(fixture, GADGETS, "ns/one", "good");
    fixture.serve(List.of(stored(GADGETS, conversion)));
    assertThat(list(fixture, GADGETS)).containsExactly("ns/one=good");
    conversion.refused = object -> object.text("data", "text").orElse("").equals("bad");
    assertThat(failure(() -> watch(GADGETS, new WatchStart.After(old))).message())
        .isEqualTo("conversion webhook failed: refused");
  }

  @Test
  void aHeldConversionDelaysOnlyItsOwnResource() throws Exception {
    TestConversion held = new TestConversion();
    put(fixture, GADGETS, "ns/old", "x");
    held.hold();
    fixture.serve(List.of(stored(GADGETS, held), stored(WIDGETS, new TestConversion())));
    CompletableFuture<List<String>> gadgets = started(() -> list(fixture, GADGETS));
    CompletableFuture<List<String>> cached =
        started(
            () ->
                RegistryFixture.texts(
                    fixture.store.snapshot(GADGETS, new ListVersion.Any(), soon()).in("")));

    Watcher widgets = watch(WIDGETS, now());
    Watcher gizmos = watch(GIZMOS, now());
    put(fixture, GADGETS, "ns/new", "x");
    long widget = put(fixture, WIDGETS, "ns/one", "x");
    long gizmo = fixture.create("ns/one", "x").revision();
    assertThat(events(widgets, 1)).containsExactly("ADDED ns/one=x @" + widget);
    assertThat(events(gizmos, 1)).containsExactly("ADDED ns/one=x @" + gizmo);
    assertThat(list(fixture, WIDGETS)).containsExactly("ns/one=x");
    assertThat(fixture.list(new ListVersion.Latest(), "")).containsExactly("ns/one=x");
    assertThat(gadgets).isNotDone();
    assertThat(cached).as("what is in no cache yet").isNotDone();

    held.release();
    assertThat(gadgets.get(60, TimeUnit.SECONDS)).contains("ns/old=x");
    assertThat(cached.get(60, TimeUnit.SECONDS)).contains("ns/old=x");
    assertThat(list(fixture, GADGETS)).containsExactly("ns/new=x", "ns/old=x");
  }

  @Test
  void aReadThatWaitsTooLongForAConversionIsATimeout() throws Exception {
    TestConversion held = new TestConversion();
    put(fixture, GADGETS, "ns/old", "x");
    held.hold();
    fixture.serve(List.of(stored(GADGETS, held)));
    assertThat(
            failure(
                    () ->
                        fixture.store.snapshot(
                            GADGETS,
                            new ListVersion.Latest(),
                            Deadline.after(Duration.ofMillis(50))))
                .code())
        .isEqualTo(504);
    held.release();
  }

  @Test
  void whileAConversionFailsReadsReportItAndWatchesWait() throws Exception {
    TestConversion conversion = new TestConversion();
    fixture.serve(List.of(stored(GADGETS, conversion)));
    Watcher watcher = watch(GADGETS, now());
    conversion.refused = _ -> true;
    long first = put(fixture, GADGETS, "ns/one", "1");
    assertThat(failure(() -> list(fixture, GADGETS)).message())
        .isEqualTo("conversion webhook failed: refused");
    long second = put(fixture, GADGETS, "ns/one", "2");
    // Each read asks again: none waits for the next regular attempt, which may be 10 s away.
    for (int i = 0; i < 50; i++) {
      assertThat(failure(() -> list(fixture, GADGETS)).code()).isEqualTo(500);
    }

    conversion.refused = _ -> false;
    assertThat(list(fixture, GADGETS)).containsExactly("ns/one=2");
    assertThat(events(watcher, 2))
        .containsExactly("ADDED ns/one=1 @" + first, "MODIFIED ns/one=2 @" + second);
  }

  @Test
  void aGetFailsOnlyForTheObjectThatCannotBeConverted() throws Exception {
    TestConversion conversion = new TestConversion();
    conversion.refused = object -> object.text("data", "text").orElse("").equals("bad");
    long good = put(fixture, GADGETS, "ns/good", "good");
    put(fixture, GADGETS, "ns/bad", "bad");
    fixture.serve(List.of(stored(GADGETS, conversion)));

    assertThat(getGadget("good").revision()).isEqualTo(good);
    assertThat(failure(() -> getGadget("bad")).message())
        .isEqualTo("conversion webhook failed: refused");
  }

  private ObjectVersion getGadget(String name) {
    return fixture
        .store
        .get(GADGETS, new ObjectKey("ns", name), ResourceVersions.NEWEST, Deadline.usual())
        .orElseThrow();
  }

  /// The webhook refuses one object for ever: the others are back when it is gone.
  @Test
  void anObjectThatCannotBeConvertedCanBeDeleted() throws Exception {
    TestConversion conversion = new TestConversion();
    conversion.refused = object -> object.text("data", "text").orElse("").equals("bad");
    put(fixture, GADGETS, "ns/good", "good");
    put(fixture, GADGETS, "ns/bad", "bad");
    fixture.serve(List.of(stored(GADGETS, conversion)));
    assertThat(failure(() -> list(fixture, GADGETS)).code()).isEqualTo(500);
    Function<String, ResourceSnapshot> page =
        namespace ->
            fixture.store.snapshot(
                GADGETS, new ListVersion.Latest(), Optional.of(namespace), Deadline.usual());
    assertThat(page.apply("empty").in("empty")).isEmpty();
    assertThat(failure(() -> page.apply("ns")).code()).isEqualTo(500);
    CustomResourcesFixture.delete(fixture, GADGETS, "ns/bad");
    eventually(
        () -> {
          try {
            return list(fixture, GADGETS).equals(List.of("ns/good=good"));
          } catch (ApiException refused) {
            return false;
          }
        });
  }

  @Test
  void manyWaitingChangesAreConvertedTogether() throws Exception {
    TestConversion conversion = new TestConversion();
    fixture.serve(List.of(stored(GADGETS, conversion)));
    Watcher watcher = watch(GADGETS, now());
    conversion.hold();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      long revision = put(fixture, GADGETS, "ns/one", Integer.toString(i));
      expected.add((i == 0 ? "ADDED" : "MODIFIED") + " ns/one=" + i + " @" + revision);
    }
    // A list of the newest objects of another resource waits until the cache has all changes.
    assertThat(fixture.list(new ListVersion.Latest(), "")).isEmpty();
    int before = conversion.calls.get();
    conversion.release();
    assertThat(events(watcher, 400)).isEqualTo(expected);
    assertThat(conversion.calls.get() - before).isLessThan(10);
  }

  @Test
  void afterAFailureEverythingIsAsBeforeAndTheNextAttemptIsWhole() throws Exception {
    put(fixture, GADGETS, "ns/one", "x");
    put(fixture, WIDGETS, "ns/one", "x");
    fixture.serve(List.of(stored(GADGETS)));
    Watcher watcher = watch(GADGETS, now());
    List<StoredResource> wanted =
        List.of(stored(GADGETS, new TestConversion()), stored(WIDGETS, new TestConversion()));
    fixture.backend.beforeList =
        () -> {
          throw new StorageException(StorageException.Code.NO_LEADER, "no leader");
        };
    assertThatThrownBy(() -> fixture.serve(wanted)).isInstanceOf(StorageException.class);
    assertThat(list(fixture, GADGETS)).containsExactly("ns/one=x");
    assertThat(failure(() -> list(fixture, WIDGETS)).code()).isEqualTo(404);
    long second = put(fixture, GADGETS, "ns/two", "x");
    assertThat(events(watcher, 1)).containsExactly("ADDED ns/two=x @" + second);

    fixture.backend.beforeList = () -> {};
    fixture.serve(wanted);
    assertThat(list(fixture, GADGETS)).containsExactly("ns/one=x", "ns/two=x");
    assertThat(list(fixture, WIDGETS)).containsExactly("ns/one=x");
    assertThat(watcher.poll(10, TimeUnit.SECONDS).ended()).isTrue();
  }

  @Test
  void aDamagedObjectKeepsNoOtherFromBeingServed() throws Exception {
    put(fixture, GADGETS, "ns/one", "x");
    CustomResourcesFixture.damage(fixture, GADGETS, "ns/damaged");
    put(fixture, WIDGETS, "ns/one", "x");
    fixture.serve(List.of(stored(GADGETS), stored(WIDGETS)));
    assertThat(list(fixture, GADGETS)).containsExactly("ns/one=x");
    assertThat(list(fixture, WIDGETS)).containsExactly("ns/one=x");
  }

  /// The caller allows this only for built-in resources that the server does not use.
  @Test
  void aCustomResourceAtTheAddressOfABuiltInOneLeavesItsObjectsAlone() throws Exception {
    fixture.create("ns/one", "x");
    ResourceDefinition impostor =
        new ResourceDefinition(
            GIZMOS.address(),
            GIZMOS.kind(),
            GIZMOS.listKind(),
            "",
            true,
            GIZMOS.verbs(),
            List.of(),
            List.of(),
            List.of(),
            GIZMOS.schema(),
            "example.com/gizmos",
            StorageTraits.DEFAULT);
    fixture.serve(List.of(stored(impostor)));
    assertThat(fixture.list(new ListVersion.Latest(), "")).isEmpty();

    fixture.serve(List.of());
    assertThat(fixture.list(new ListVersion.Latest(), "")).containsExactly("ns/one=x");
  }

  @Test
  void whenHistoryIsGoneCustomResourcesAreReloadedToo() throws Exception {
    put(fixture, GADGETS, "ns/one", "x");
    put(fixture, WIDGETS, "ns/one", "x");
    fixture.serve(List.of(stored(GADGETS, new TestConversion()), stored(WIDGETS)));
    Watcher watcher = watch(GADGETS, now());
    CompletableFuture<Boolean> compacted = new CompletableFuture<>();
    fixture.backend.beforeWatch = compacted::join;
    fixture.backend.cutFeed(StorageException.Code.SLOW_CONSUMER);
    CustomResourcesFixture.delete(fixture, GADGETS, "ns/one");
    put(fixture, WIDGETS, "ns/two", "x");
    long newest = put(fixture, GADGETS, "ns/two", "x");
    fixture.backend.maintenance().compact(newest);
    compacted.complete(true);
    assertThat(list(fixture, GADGETS)).containsExactly("ns/two=x");
    assertThat(list(fixture, WIDGETS)).containsExactly("ns/one=x", "ns/two=x");
    Watcher.Batch end = watcher.poll(10, TimeUnit.SECONDS);
    assertThat(end.ended()).isTrue();
    assertThat(end.failure().orElseThrow().status().code()).isEqualTo(410);
  }

  @Test
  void closingWakesThreadsThatWaitForAConversion() throws Exception {
    TestConversion held = new TestConversion();
    put(fixture, GADGETS, "ns/old", "x");
    held.hold();
    fixture.serve(List.of(stored(GADGETS, held)));
    Deadline readTimeout = StoreTimeouts.forRead(soon());
    CompletableFuture<List<String>> waiting = started(() -> list(fixture, GADGETS));
    eventually(() -> held.calls.get() > 0);
    fixture.store.close();
    assertThatThrownBy(() -> waiting.get(60, TimeUnit.SECONDS))
        .hasCauseInstanceOf(ApiException.class);
    assertThat(readTimeout.passed()).as("the read waited for its own timeout").isFalse();
    held.release();
  }
}
