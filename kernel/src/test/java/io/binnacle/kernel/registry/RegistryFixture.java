package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.catalog.MadeUpResource;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectStore.WatchStart;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// An object store over a store that tests can interfere with, with gizmos in it.
public final class RegistryFixture implements AutoCloseable {
  public static final ResourceDefinition GIZMOS = MadeUpResource.GIZMOS.definition();
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /// At most this many changes are in memory. Watches from older revisions read the store's
  /// history.
  static final int RECENT_CHANGES = 100;

  public final InterceptedBackend backend = new InterceptedBackend();
  final ObjectStore store;
  private final ServedNames served = new ServedNames();
  private final MetricRegistry metricRegistry = new MetricRegistry();
  private final StorageMetrics metrics = new StorageMetrics(metricRegistry);

  public RegistryFixture() throws Exception {
    backend.start();
    store = another();
  }

  /// Serves exactly these resources besides the gizmos.
  void serve(Collection<StoredResource> resources) throws StorageException {
    store.replace(served.changeTo(resources, StoredResource::definition));
  }

  /// A second object store over the same store, as of another server.
  ObjectStore another() throws Exception {
    ObjectStore made =
        new ObjectStore(
            backend,
            List.of(new StoredResource(GIZMOS, StorageConversion.none())),
            new RecentChanges(1_000L * RECENT_CHANGES),
            StaleStoredValues.NONE,
            metrics,
            ServerTime.system());
    made.start();
    return made;
  }

  /// Returns the value of a counter for gizmos, as it is scraped.
  long counted(String metric) {
    String start = metric + "{group=\"\",resource=\"gizmos\"} ";
    return new String(metricRegistry.scrape(), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith(start))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(start.length())))
        .sum();
  }

  public static Deadline soon() {
    return Deadline.after(PATIENCE);
  }

  public static ObjectKey key(String text) {
    return StorageKeys.parse(text);
  }

  /// A gizmo whose label `on` tells whether it is wanted, and whose data hold a text.
  public static ObjectValue gizmo(String key, boolean on, String text) {
    ObjectKey parsed = key(key);
    return ObjectValue.builder()
        .put("kind", "Gizmo")
        .put("apiVersion", "v1")
        .put(
            "metadata",
            ObjectValue.builder()
                .put("name", parsed.name())
                .put("namespace", parsed.namespace())
                .put("labels", ObjectValue.of("on", Value.of(Boolean.toString(on))))
                .build())
        .put("data", ObjectValue.of("text", Value.of(text)))
        .build();
  }

  static boolean on(ObjectVersion object) {
    return object.value().text("metadata", "labels", "on").orElse("").equals("true");
  }

  public static String text(ObjectVersion object) {
    return object.value().text("data", "text").orElse("");
  }

  ObjectVersion create(String key, String text) {
    return store.create(GIZMOS, key(key), gizmo(key, true, text), soon());
  }

  ObjectVersion put(String key, boolean on, String text) {
    return store
        .update(GIZMOS, key(key), current -> new UpdateAction.Put(gizmo(key, on, text)), soon())
        .orElseThrow();
  }

  ObjectVersion delete(String key) {
    return store
        .update(
            GIZMOS,
            key(key),
            current ->
                current.isPresent()
                    ? new UpdateAction.Delete(current.get().value())
                    : new UpdateAction.None(),
            soon())
        .orElseThrow();
  }

  Watcher watch(String namespace, ObjectFilter filter, WatchStart start) {
    return store.watch(GIZMOS, namespace, filter, start, soon());
  }

  /// What a list answers, `key=text` in order.
  List<String> list(ListVersion version, String namespace) {
    return texts(store.snapshot(GIZMOS, version, soon()).in(namespace));
  }

  static List<String> texts(Iterable<ObjectVersion> objects) {
    List<String> texts = new ArrayList<>();
    objects.forEach(object -> texts.add(object.key() + "=" + text(object)));
    return texts;
  }

  /// The next events of a watch, `TYPE key=text @revision`, until there are so many.
  static List<String> events(Watcher watcher, int count) throws InterruptedException {
    List<String> events = new ArrayList<>();
    Deadline deadline = soon();
    while (events.size() < count) {
      Watcher.Batch batch = watcher.poll(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
      batch.events().forEach(event -> events.add(told(event)));
      if (batch.ended() || deadline.passed()) {
        throw new AssertionError("the watch ended after " + events);
      }
    }
    return events;
  }

  static String told(WatchEvent event) {
    ObjectVersion object = event.object();
    return event.type() + " " + object.key() + "=" + text(object) + " @" + event.revision();
  }

  public static Status failure(ThrowingCallable call) {
    return Assertions.catchThrowableOfType(ApiException.class, call).status();
  }

  /// Waits until something is so.
  public static void eventually(BooleanSupplier condition) {
    Deadline deadline = soon();
    while (!condition.getAsBoolean()) {
      if (deadline.passed()) {
        throw new AssertionError("it did not come to pass in time");
      }
      LockSupport.parkNanos(200_000);
    }
  }

  @Override
  public void close() {
    store.close();
    backend.close();
  }
}
