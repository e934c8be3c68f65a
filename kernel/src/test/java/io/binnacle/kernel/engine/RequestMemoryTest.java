package io.binnacle.kernel.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.catalog.MadeUpResource;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.StoredResource;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.write.ObjectSizeLimit;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tck.storage.ReferenceStore;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each operation reserves the memory that its objects need, and works with as little as it can.
class RequestMemoryTest extends EngineClient {
  private static final String GIZMOS = "/api/v1/namespaces/ns/gizmos";
  private static final String TABLE = ";as=Table;v=v1;g=meta.k8s.io";
  private static final String METADATA = ";as=PartialObjectMetadataList;v=v1;g=meta.k8s.io";
  private static final int ALLOWANCE = 64 << 10;

  private final MemoryBudget budget = new MemoryBudget(48 << 20, Duration.ZERO);
  private final StorageBackend backend =
      new ReferenceStore(System::nanoTime, Duration.ofMinutes(5));
  private final ObjectStore store =
      new ObjectStore(
          backend,
          MadeUpResource.CATALOG.allServed().stream().map(StoredResource::of).toList(),
          new StorageMetrics(new MetricRegistry()),
          ServerTime.system());
  private final OperationDispatcher dispatcher =
      ResourceEngine.of(
              new LiveCatalog(MadeUpResource.CATALOG),
              store,
              new OpenAdmission(),
              _ -> {},
              (_, _) -> Optional.empty(),
              Set.of(),
              ObjectSizeLimit.DEFAULT,
              Clock.systemUTC(),
              new Random(1))
          .dispatcher(Map.of());

  @Override
  protected OperationDispatcher dispatcher() {
    return dispatcher;
  }

  @BeforeEach
  void start() throws Exception {
    backend.start();
    store.start();
  }

  @AfterEach
  void stop() {
    store.close();
    backend.close();
  }

  /// Returns an object whose tree is many times its JSON.
  private static String gizmo(String name, int locks) {
    return """
    {"apiVersion":"v1","kind":"Gizmo","metadata":{"name":"%s"},"spec":{"locks":[%s"a"]}}
    """
        .formatted(name, "\"a\",".repeat(locks));
  }

  private <T> T budgeted(Supplier<T> request) {
    try (RequestMemory memory = budget.open("client", ALLOWANCE)) {
      return memory.during(request::get);
    }
  }

  private RequestMemory spendBudget() {
    RequestMemory other = budget.open("client", 0);
    other.reserve(budget.largestReservation());
    return other;
  }

  private Response.Content get(String path, String query, String accept) {
    RawRequest request =
        new RawRequest(
            "GET",
            path,
            Query.parse(query),
            new Headers(Map.of("accept", List.of(accept))),
            RequestBody.none(),
            InetAddress.getLoopbackAddress(),
            List.of());
    return (Response.Content) handle(request, dispatcher);
  }

  @Test
  void largeObjectsGet429WhileTheBudgetIsSpentAndSmallOnesAreServed() {
    assertThat(send("POST " + GIZMOS, gizmo("large", 20_000)).code()).isEqualTo(201);
    List<Supplier<Integer>> requests =
        List.of(
            () -> send("POST " + GIZMOS + "?dryRun=All", gizmo("new", 20_000)).code(),
            () -> send("GET " + GIZMOS + "/large").code(),
            () -> get(GIZMOS + "/large", "", "application/yaml").status(),
            () -> get(GIZMOS, "", "application/json" + TABLE).status(),
            () -> patch(GIZMOS + "/large", "{\"spec\":{\"size\":2}}").code(),
            () -> send("DELETE " + GIZMOS + "/large").code());

    try (RequestMemory _ = spendBudget()) {
      assertThat(requests.stream().map(this::budgeted)).containsOnly(429);
      assertThat(budgeted(() -> send("POST " + GIZMOS, gizmo("small", 1))).code()).isEqualTo(201);
    }

    assertThat(requests.stream().map(this::budgeted)).containsOnly(200, 201);
    assertThat(budget.reserved()).isZero();
  }

  @Test
  void anObjectThatNoRequestHasMemoryForGets413() {
    String aliases =
        "{apiVersion: v1, kind: Gizmo, metadata: {name: a}, spec: {locks: [&a %s%s]}}"
            .formatted("x".repeat(100_000), ", *a".repeat(90));

    assertThat(budgeted(() -> send("POST " + GIZMOS, gizmo("a", 200_000))).code()).isEqualTo(413);
    assertThat(budgeted(() -> send("POST " + GIZMOS, aliases, "application/yaml")).code())
        .isEqualTo(413);
    assertThat(send("GET " + GIZMOS).body().items("items")).isEmpty();
  }

  @Test
  void anObjectCannotHaveLabelsWithoutLimit() {
    String labels =
        IntStream.range(0, 5000).mapToObj("\"l%d\":\"\""::formatted).collect(joining(","));
    send("POST " + GIZMOS, gizmo("a", 1));

    assertThat(patch(GIZMOS + "/a", "{\"metadata\":{\"labels\":{" + labels + "}}}").code())
        .isEqualTo(200);
    assertThat(patch(GIZMOS + "/a", "{\"metadata\":{\"labels\":{\"more\":\"\"}}}").code())
        .isEqualTo(413);
  }

  private void createVariedGizmos() {
    for (int i = 0; i < 40; i++) {
      String gizmo =
          """
          {"apiVersion":"v1","kind":"Gizmo","metadata":{"name":"g%d","annotations":{"a":"%s"}},
           "data":{"lines":"a\\nitems: []\\n\\n","last":"b\\n\\u2028"},"spec":{}}
          """
              .formatted(i, "word ".repeat(1000));
      assertThat(send("POST " + GIZMOS, gizmo).code()).isEqualTo(201);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", TABLE, METADATA})
  void aListIsWrittenItemByItemAsItWouldBeAtOnce(String shape) {
    createVariedGizmos();
    ObjectValue whole =
        JsonReader.readStored(get(GIZMOS, "", "application/json" + shape).body().toArray());

    assertThat(new String(get(GIZMOS, "", "application/yaml" + shape).body().toArray(), UTF_8))
        .isEqualTo(YamlWriter.text(whole));
    assertThat(get(GIZMOS, "pretty=true", "application/json" + shape).body().toArray())
        .isEqualTo(JsonWriter.pretty(whole));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "application/json",
        "application/yaml",
        "application/vnd.kubernetes.protobuf",
        "application/json" + TABLE,
        "application/json" + METADATA
      })
  void aLongListOfSmallObjectsNeedsNothingFromTheBudget(String accept) {
    createVariedGizmos();
    byte[] expected = get(GIZMOS, "", accept).body().toArray();

    try (RequestMemory _ = spendBudget()) {
      Response.Content list = budgeted(() -> get(GIZMOS, "", accept));

      assertThat(list.body().toArray()).isEqualTo(expected).hasSizeGreaterThan(2 * ALLOWANCE);
      assertThat(list.body().length()).isEqualTo(expected.length);
    }
  }

  @Test
  void aWatchWaitsForMemoryAndHoldsItUntilTheEventIsWritten() throws Exception {
    send("POST " + GIZMOS, gizmo("large", 20_000));
    Semaphore ready = new Semaphore(0);
    try (RequestMemory memory = budget.open("client", 0);
        WatchBody watch = memory.during(() -> feed(GIZMOS + "?watch=true"))) {
      watch.onMore(ready::release);
      ready.drainPermits();
      try (RequestMemory _ = spendBudget()) {
        assertThat(watch.take()).isEqualTo(new WatchBody.Batch(List.of(), WatchBody.Next.LATER));
      }
      assertThat(ready.tryAcquire(1, TimeUnit.MINUTES)).isTrue();

      WatchBody.Batch batch = watch.take();
      assertThat(batch.frames()).hasSize(1);
      assertThat(batch.next()).isEqualTo(WatchBody.Next.MORE);
      assertThat(budget.reserved()).isGreaterThan(batch.frames().getFirst().length);

      assertThat(watch.take().frames()).isEmpty();
      assertThat(budget.reserved()).isZero();
    }
  }

  @Test
  void aWatchThatWaitsForMemoryCanBeEnded() {
    send("POST " + GIZMOS, gizmo("large", 20_000));
    try (RequestMemory memory = budget.open("client", 0);
        RequestMemory _ = spendBudget()) {
      WatchBody watch = memory.during(() -> feed(GIZMOS + "?watch=true"));
      watch.onMore(() -> {});
      assertThat(watch.take().next()).isEqualTo(WatchBody.Next.LATER);

      watch.close();

      assertThat(watch.take().next()).isEqualTo(WatchBody.Next.END);
    }
  }
}
