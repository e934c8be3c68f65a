package io.binnacle.apis.core.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apis.engine.EngineFixture;
import io.binnacle.controllermanager.ServerControllerRunner;
import io.binnacle.controllermanager.WorkQueueMetrics;
import io.binnacle.controllermanager.time.VirtualThreadScope;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.time.ServerTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Servers that share a store, of which one at a time empties namespaces.
class NamespaceControllerTest {
  private static final Duration WITHIN = Duration.ofSeconds(60);
  private static final String NAMESPACE = "/api/v1/namespaces/ns";
  private static final String HELD =
      """
      {"metadata":{"name":"held","finalizers":["example.com/hold"]},
       "spec":{"containers":[{"name":"c","image":"i"}]}}
      """;

  private final AtomicReference<String> leader = new AtomicReference<>("one");
  private final Queue<String> finalized = new ConcurrentLinkedQueue<>();
  private final List<Thread> servers = new ArrayList<>();
  private CachedObjectReader objects;
  private EngineFixture engine;

  @BeforeEach
  void startEngine() throws Exception {
    engine = new EngineFixture();
    objects = engine.reader();
  }

  @AfterEach
  void close() throws Exception {
    for (Thread server : servers) {
      stop(server);
    }
    objects.close();
    engine.close();
  }

  @Test
  void aNewLeaderGoesOn() throws Exception {
    start("one");
    start("two");
    deleteHeldNamespace();

    leader.set("two");
    release();

    await(() -> engine.send("GET " + NAMESPACE).code() == 404);
    assertThat(finalized).containsExactly("two");
  }

  @Test
  void aServerThatStartsGoesOn() throws Exception {
    Thread first = start("one");
    deleteHeldNamespace();
    stop(first);
    release();
    assertThat(engine.send("GET " + NAMESPACE).code()).isEqualTo(200);

    start("one");

    await(() -> engine.send("GET " + NAMESPACE).code() == 404);
  }

  @Test
  void aNamespaceThatCannotEndHoldsUpNoOther() throws Exception {
    start("one");
    deleteHeldNamespace();
    engine.send("POST /api/v1/namespaces", "{\"metadata\":{\"name\":\"other\"}}");
    engine.send("DELETE /api/v1/namespaces/other");

    await(() -> engine.send("GET /api/v1/namespaces/other").code() == 404);

    assertThat(engine.send("GET " + NAMESPACE).code()).isEqualTo(200);
  }

  private Thread start(String server) {
    NamespaceController finalizer =
        new NamespaceController(
            () -> EngineFixture.CATALOG,
            engine.store,
            objects,
            engine.client(
                request -> {
                  if (request.subresource().equals("finalize")) {
                    finalized.add(server);
                  }
                  return engine.operations.dispatch(request);
                }),
            RemoteObjectDeleter.NONE,
            () -> leader.get().equals(server),
            new VirtualThreadScope(ServerTime.system()),
            ServerTime.system());
    Thread thread =
        Thread.ofVirtual()
            .start(
                () -> {
                  try {
                    new ServerControllerRunner(
                            new WorkQueueMetrics(new MetricRegistry()), ServerTime.system())
                        .run(server, finalizer);
                  } catch (InterruptedException stopped) {
                    Thread.currentThread().interrupt();
                  }
                });
    servers.add(thread);
    return thread;
  }

  private static void stop(Thread server) throws InterruptedException {
    server.interrupt();
    assertThat(server.join(WITHIN)).isTrue();
  }

  /// Returns when its conditions tell of the pod that is left.
  private void deleteHeldNamespace() throws InterruptedException {
    engine.send("POST /api/v1/namespaces", "{\"metadata\":{\"name\":\"ns\"}}");
    assertThat(engine.send("POST " + NAMESPACE + "/pods", HELD).code()).isEqualTo(201);
    engine.send("DELETE " + NAMESPACE);
    await(() -> !engine.send("GET " + NAMESPACE).body().items("status", "conditions").isEmpty());
  }

  private void release() {
    engine.patch(NAMESPACE + "/pods/held", "{\"metadata\":{\"finalizers\":null}}");
  }

  private static void await(BooleanSupplier holds) throws InterruptedException {
    long end = System.nanoTime() + WITHIN.toNanos();
    while (!holds.getAsBoolean()) {
      assertThat(System.nanoTime() - end).as("time").isNegative();
      Thread.sleep(20);
    }
  }
}
