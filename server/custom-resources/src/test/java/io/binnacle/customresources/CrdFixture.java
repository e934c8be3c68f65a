package io.binnacle.customresources;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apis.engine.EngineFixture;
import io.binnacle.clients.http.Dialer;
import io.binnacle.clients.webhook.EndpointServiceResolver;
import io.binnacle.clients.webhook.WebhookClient;
import io.binnacle.controllermanager.ServerController;
import io.binnacle.controllermanager.ServerControllerRunner;
import io.binnacle.controllermanager.WorkQueueMetrics;
import io.binnacle.controllermanager.time.VirtualThreadScope;
import io.binnacle.customresources.conversion.CustomResourceConverter;
import io.binnacle.customresources.conversion.CustomResourceConverterFactory;
import io.binnacle.customresources.conversion.FailingConversions;
import io.binnacle.kernel.engine.EngineClient;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.GroupResource;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kinds.localprocess.LocalProcesses;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// The engine with everything that serves custom resources, as in a server that leads.
final class CrdFixture implements AutoCloseable {
  static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  final EngineFixture engine = new EngineFixture();
  final ObjectStore store = engine.store;
  final CachedObjectReader objects = engine.reader();
  final ServedCrds served =
      new ServedCrds(
          engine.catalog,
          store,
          new CustomResourceConverterFactory(
              new WebhookClient(
                  new EndpointServiceResolver(
                      objects, new LocalProcesses(System::nanoTime), new Random(7), Dialer.DIRECT)),
              _ -> CustomResourceConverter.NONE,
              new FailingConversions()),
          new NoPlugins());
  volatile boolean leads = true;

  /// Without resyncs, the controllers only react to changes.
  volatile boolean resyncs = true;

  volatile Runnable beforeStatusWrite = () -> {};
  private final List<Thread> threads = new ArrayList<>();

  CrdFixture() throws Exception {}

  private interface Task {
    void run() throws InterruptedException;
  }

  /// Starts what follows the definitions.
  CrdFixture start() throws Exception {

    engine.catalog.onChange(objects::wakeWatches);
    served.start();
    engine.operations = served.awaitingNewCrds(engine.operations);
    run(served::run);
    runController(
        "status",
        new CrdStatusController(
            engine.catalog,
            store,
            engine.client(
                request -> {
                  beforeStatusWrite.run();
                  return engine.operations.dispatch(request);
                }),
            served,
            () -> leads,
            ServerTime.system()));
    runController(
        "deletion",
        new InstanceDeletionController(
            served,
            engine.catalog,
            store,
            engine.client(),
            () -> leads,
            new VirtualThreadScope(ServerTime.system()),
            ServerTime.system()));
    return this;
  }

  private void runController(String name, ServerController controller) {
    run(
        () ->
            new ServerControllerRunner(
                    new WorkQueueMetrics(new MetricRegistry()), ServerTime.system())
                .run(name, withOptionalResyncs(controller)));
  }

  private ServerController withOptionalResyncs(ServerController controller) {
    return new ServerController() {
      @Override
      public void subscribe(ReconcileQueue queue) throws SpiException {
        controller.subscribe(queue);
        // A test may have written before this thread started.
        controller.resync(queue);
      }

      @Override
      public Duration resync(ReconcileQueue queue) {
        return resyncs ? controller.resync(queue) : RESYNC_INTERVAL;
      }

      @Override
      public Outcome reconcile(ObjectKey key) throws SpiException, InterruptedException {
        return controller.reconcile(key);
      }
    };
  }

  private void run(Task task) {
    threads.add(
        Thread.startVirtualThread(
            () -> {
              try {
                task.run();
              } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
              }
            }));
  }

  /// A definition whose objects may have any fields.
  ///
  /// @param name e.g. `gadgets.example.com`
  /// @param versions the names of the versions, of which the first is stored; `-` before one that
  ///   is not served
  static String definition(String name, String kind, String... versions) {
    int dot = name.indexOf('.');
    List<String> items = new ArrayList<>();
    for (String version : versions) {
      items.add(
          """
          {"name":"%s","served":%s,"storage":%s,"schema":{"openAPIV3Schema":{"type":"object",
           "x-kubernetes-preserve-unknown-fields":true}}}
          """
              .formatted(version.replace("-", ""), !version.startsWith("-"), items.isEmpty()));
    }
    return """
    {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
     "metadata":{"name":"%s"},"spec":{"group":"%s","scope":"Namespaced",
     "names":{"plural":"%s","kind":"%s"},"versions":[%s]}}
    """
        .formatted(
            name, name.substring(dot + 1), name.substring(0, dot), kind, String.join(",", items));
  }

  /// Creates a definition.
  void define(String name, String kind, String... versions) {
    create(DEFINITIONS, definition(name, kind, versions));
  }

  void create(String path, String object) {
    EngineClient.Answer answer = engine.send("POST " + path, object);
    assertThat(answer.code()).as("%s", answer.body()).isEqualTo(201);
  }

  /// Returns the conditions of a definition, as `Type=Status Reason: message`, in their order.
  List<String> conditions(String name) {
    List<String> conditions = new ArrayList<>();
    for (Value value :
        engine.send("GET " + DEFINITIONS + "/" + name).body().items("status", "conditions")) {
      ObjectValue condition = (ObjectValue) value;
      conditions.add(
          "%s=%s %s: %s"
              .formatted(
                  text(condition, "type"),
                  text(condition, "status"),
                  text(condition, "reason"),
                  text(condition, "message")));
    }
    return conditions;
  }

  private static String text(ObjectValue condition, String member) {
    return condition.get(member).map(value -> ((TextValue) value).text()).orElse("");
  }

  void awaitCondition(String name, String condition) {
    await(() -> conditions(name).stream().anyMatch(found -> found.startsWith(condition)));
  }

  static void await(BooleanSupplier condition) {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime() - end).as("time left").isNegative();
      LockSupport.parkNanos(1_000_000);
    }
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    await(() -> threads.stream().noneMatch(Thread::isAlive));
    objects.close();
    engine.close();
  }

  private final class NoPlugins implements ServedCrds.Plugins {
    @Override
    public PluginOperations operationsOf(GroupVersionResource resource) {
      return PluginOperations.NONE;
    }

    @Override
    public void serve(Map<GroupResource, List<CustomResource>> changed) {
      engine.catalog.replace(changed);
    }
  }
}
