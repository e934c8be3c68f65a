package io.binnacle.customresources;

import static io.binnacle.customresources.CrdFixture.DEFINITIONS;
import static io.binnacle.customresources.CrdFixture.await;
import static io.binnacle.customresources.CrdFixture.definition;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.engine.EngineClient;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore.WatchStart;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.Watcher;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServedCrdsTest {
  private static final String NAME = "gadgets.example.com";
  private static final String GADGETS = "/apis/example.com/v1/namespaces/ns/gadgets";
  private static final GroupVersionResource ADDRESS =
      new GroupVersionResource("example.com", "v1", "gadgets");

  private CrdFixture fixture;

  @BeforeEach
  void start() throws Exception {
    fixture = new CrdFixture().start();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private static String gadget(String name) {
    return "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gadget\",\"metadata\":{\"name\":\"%s\"}}"
        .formatted(name);
  }

  private int status(String request) {
    return fixture.engine.send(request).code();
  }

  @Test
  void aServedCrdKeepsItsNamesIfAConflictingChangeOvertakesItsFirstStatus() {
    fixture.define("widgets.example.com", "Widget", "v1");
    fixture.awaitCondition("widgets.example.com", "Established=True");
    fixture.beforeStatusWrite =
        () -> {
          fixture.beforeStatusWrite = () -> {};
          fixture.engine.send(
              "PATCH " + CrdFixture.DEFINITIONS + "/" + NAME,
              "{\"spec\":{\"names\":{\"singular\":\"widget\"}}}",
              "application/merge-patch+json");
        };

    fixture.define(NAME, "Gadget", "v1");

    fixture.awaitCondition(NAME, "NamesAccepted=False SingularConflict");
    assertThat(fixture.conditions(NAME)).anyMatch(found -> found.startsWith("Established=True"));
    assertThat(status("GET " + GADGETS)).isEqualTo(200);
  }

  @Test
  void keepsAClientsConditionThatOvertakesTheFirstStatus() {
    fixture.beforeStatusWrite =
        () -> {
          fixture.beforeStatusWrite = () -> {};
          String condition = "{\"type\":\"Audited\",\"status\":\"True\"}";
          fixture.engine.patch(
              CrdFixture.DEFINITIONS + "/" + NAME + "/status",
              "{\"status\":{\"conditions\":[" + condition + "]}}");
        };
    fixture.define(NAME, "Gadget", "v1");
    fixture.awaitCondition(NAME, "Established=True");
    assertThat(fixture.conditions(NAME)).anyMatch(found -> found.startsWith("Audited=True"));
  }

  @Test
  void strictDecodingReportsDuplicatesBeforeUnknownFields() {
    fixture.define(NAME, "Gadget", "v1");
    fixture.awaitCondition(NAME, "Established=True");
    String gadget =
        """
        {"apiVersion": "example.com/v1", "kind": "Gadget",
         "metadata": {"name": "a", "x": 1, "x": 2}, "y": 1, "y": 2}
        """;
    assertThat(
            fixture
                .engine
                .send("POST " + GADGETS + "?fieldValidation=Strict", gadget)
                .text("message"))
        .endsWith(
            "duplicate field \"metadata.x\", duplicate field \"y\", unknown field \"metadata.x\"");
  }

  @Test
  void aCrdIsEstablishedAsSoonAsItIsServed() {
    fixture.resyncs = false;
    for (int i = 0; i < 10; i++) {
      String name = "things" + i + ".example.com";
      fixture.define(name, "Thing" + i, "v1");
      fixture.awaitCondition(name, "Established=True");
      assertThat(status("GET /apis/example.com/v1/namespaces/ns/things" + i)).isEqualTo(200);
    }
    assertThat(fixture.conditions("things0.example.com"))
        .containsExactly(
            "NamesAccepted=True NoConflicts: no conflicts found",
            "Established=True InitialNamesAccepted: the initial names have been accepted");
  }

  /// Clients that create a definition and then its objects need not wait, nor try again.
  @Test
  void aCrdCanBeUsedAtOnce() {
    long before = fixture.engine.catalog.get().generation();
    for (int i = 0; i < 10; i++) {
      fixture.define("things" + i + ".example.com", "Thing" + i, "v1");
      assertThat(status("GET /apis/example.com/v1/namespaces/ns/things" + i)).isEqualTo(200);
      fixture.awaitCondition("things" + i + ".example.com", "Established=True");
    }
    assertThat(fixture.engine.catalog.get().generation())
        .as("each changes what is served once")
        .isEqualTo(before + 10);
  }

  @Test
  void aSchemaOfManyLevelsHarmsNoOtherCrd() {
    int levels = 500;
    String schema = "{\"type\":\"object\",\"properties\":{\"a\":";
    fixture.create(
        DEFINITIONS,
        definition(NAME, "Gadget", "v1")
            .replaceAll(
                "\"openAPIV3Schema\":\\{[^}]*}",
                "\"openAPIV3Schema\":"
                    + schema.repeat(levels)
                    + "{\"type\":\"string\"}"
                    + "}}".repeat(levels)));
    fixture.awaitCondition(NAME, "Established=True");
    fixture.define("others.example.com", "Other", "v1");
    fixture.awaitCondition("others.example.com", "Established=True");
  }

  /// The controller that accepts names may have read a definition just before its deletion.
  @Test
  void aDeletedCrdIsNotServedAgain() throws Exception {
    fixture.define(NAME, "Gadget", "v1");
    fixture.awaitCondition(NAME, "Established=True");
    ResourceDefinition definitions =
        fixture.engine.catalog.get().find(ServedCrds.CRDS).orElseThrow();
    ObjectVersion read =
        fixture.store.get(definitions, new ObjectKey("", NAME), "", Deadline.usual()).orElseThrow();
    fixture.engine.send("DELETE " + DEFINITIONS + "/" + NAME);
    await(() -> fixture.engine.catalog.get().find(ADDRESS).isEmpty());
    fixture.served.serveAhead(read, read.value().object("status").orElseThrow());
    assertThat(fixture.engine.catalog.get().find(ADDRESS)).isEmpty();
  }

  /// A request finds either the path with its objects or no path.
  @Test
  void aPathIsRemovedBeforeItsObjectsAreDropped() {
    fixture.define(NAME, "Gadget", "v1");
    fixture.awaitCondition(NAME, "Established=True");
    ResourceDefinition gadgets = fixture.engine.catalog.get().find(ADDRESS).orElseThrow();
    CompletableFuture<Optional<ObjectVersion>> readAtTheEnd = new CompletableFuture<>();
    fixture.engine.catalog.onChange(
        () -> {
          if (fixture.engine.catalog.get().find(ADDRESS).isEmpty()) {
            readAtTheEnd.completeAsync(
                () -> fixture.store.get(gadgets, new ObjectKey("ns", "a"), "0", Deadline.usual()),
                Runnable::run);
          }
        });
    fixture.engine.send("DELETE " + DEFINITIONS + "/" + NAME);
    assertThat(readAtTheEnd).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(Optional.empty());
  }

  @Test
  void aConflictingCrdIsServedWhenTheNameIsFree() {
    fixture.define(NAME, "Gadget", "v1");
    fixture.awaitCondition(NAME, "Established=True");
    fixture.define("others.example.com", "Gadget", "v1");
    fixture.awaitCondition(
        "others.example.com",
        "NamesAccepted=False ListKindConflict: \"GadgetList\" is already in use");
    assertThat(fixture.conditions("others.example.com"))
        .contains("Established=False NotAccepted: not all names are accepted");
    assertThat(status("GET /apis/example.com/v1/namespaces/ns/others")).isEqualTo(404);

    fixture.engine.send("DELETE " + DEFINITIONS + "/" + NAME);
    fixture.awaitCondition("others.example.com", "Established=True");
    assertThat(status("GET /apis/example.com/v1/namespaces/ns/others")).isEqualTo(200);
    assertThat(status("GET " + GADGETS)).isEqualTo(404);
  }

  /// Status updates and the beginning of a deletion change nothing for clients that watch.
  @Test
  void onlyAChangedSpecEndsWatches() throws Exception {
    fixture.define(NAME, "Gadget", "v1");
    fixture.awaitCondition(NAME, "Established=True");
    fixture.create(
        GADGETS, gadget("held").replace("\"held\"", "\"held\",\"finalizers\":[\"a.b/c\"]"));
    Watcher watcher = watch();
    fixture.define("others.example.com", "Other", "v1");
    fixture.awaitCondition("others.example.com", "Established=True");
    fixture.engine.patch(DEFINITIONS + "/" + NAME, "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}");
    fixture.engine.send("DELETE " + DEFINITIONS + "/" + NAME);
    Watcher.Batch batch = watcher.poll(10, TimeUnit.SECONDS);
    assertThat(batch.events()).as("the deletion is marked").hasSize(1);
    assertThat(batch.ended()).isFalse();
    assertThat(fixture.engine.send("POST " + GADGETS, gadget("late")).text("message"))
        .endsWith("create not allowed while custom resource definition is terminating");

    fixture.engine.patch(
        DEFINITIONS + "/" + NAME, "{\"spec\":{\"names\":{\"shortNames\":[\"gg\"]}}}");
    assertThat(watcher.poll(10, TimeUnit.SECONDS).ended()).isTrue();
  }

  /// Its paths look like those of Namespaces, and were authorized in the namespace that they seem
  /// to name.
  @Test
  void aClusterScopedResourceCalledNamespacesCannotBeAddressed() {
    String name = "namespaces.example.com";
    fixture.create(
        DEFINITIONS, definition(name, "Space", "v1").replace("\"Namespaced\"", "\"Cluster\""));
    fixture.awaitCondition(name, "Established=True");
    assertThat(status("GET /apis/example.com/v1/namespaces")).isEqualTo(200);
    assertThat(status("GET /apis/example.com/v1/namespaces/ns")).isEqualTo(404);
  }

  /// This is how Kubernetes documents the migration to another storage version.
  @Test
  void anObjectThatIsWrittenBackGetsTheNewStorageVersion() {
    fixture.define(NAME, "Gadget", "v1", "v2");
    fixture.awaitCondition(NAME, "Established=True");
    fixture.create(GADGETS, gadget("old"));
    String created = writtenBack("old");
    assertThat(writtenBack("old")).isEqualTo(created);
    String path = DEFINITIONS + "/" + NAME;
    String changed =
        JsonWriter.text(fixture.engine.send("GET " + path).body())
            .replace("\"storage\":true", "\"storage\":null")
            .replace("\"storage\":false", "\"storage\":true")
            .replace("\"storage\":null", "\"storage\":false");
    assertThat(fixture.engine.send("PUT " + path, changed).code()).isEqualTo(200);
    await(() -> !writtenBack("old").equals(created));
    String migrated = writtenBack("old");
    assertThat(writtenBack("old")).isEqualTo(migrated);
  }

  /// Updates an object with its current content and returns its resourceVersion.
  private String writtenBack(String name) {
    String path = GADGETS + "/" + name;
    String object = JsonWriter.text(fixture.engine.send("GET " + path).body());
    return fixture.engine.send("PUT " + path, object).text("metadata", "resourceVersion");
  }

  private Watcher watch() {
    ResourceDefinition gadgets = fixture.engine.catalog.get().find(ADDRESS).orElseThrow();
    return fixture.store.watch(
        gadgets, "", _ -> true, new WatchStart.Now(new ListVersion.Latest()), Deadline.usual());
  }

  /// Such a group needs approval, which anybody may claim.
  @Test
  void aCrdCannotHideABuiltInResource() {
    String ingresses = "/apis/networking.k8s.io/v1/namespaces/ns/ingresses";
    fixture.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"ns\"}}");
    fixture.create(
        ingresses,
        """
        {"metadata":{"name":"web"},
         "spec":{"defaultBackend":{"service":{"name":"web","port":{"number":80}}}}}
        """);
    fixture.create(
        DEFINITIONS,
        definition("ingresses.networking.k8s.io", "Ingress", "v1")
            .replace(
                "\"metadata\":{",
                "\"metadata\":{\"annotations\":"
                    + "{\"api-approved.kubernetes.io\":\"unapproved, a test\"},"));
    fixture.awaitCondition("ingresses.networking.k8s.io", "Established=True");
    Answer web = fixture.engine.send("GET " + ingresses + "/web");
    assertThat(web.code()).isEqualTo(200);
    fixture.engine.send("DELETE " + DEFINITIONS + "/ingresses.networking.k8s.io");
    await(() -> status("GET " + DEFINITIONS + "/ingresses.networking.k8s.io") == 404);
    assertThat(fixture.engine.send("GET " + ingresses + "/web")).isEqualTo(web);
  }

  @Test
  void aPluginThatFollowsAVanishedResourceWaitsForItsReturn() throws Exception {
    BlockingQueue<String> told = new LinkedBlockingQueue<>();
    fixture.define(NAME, "Gadget", "v1");
    fixture.awaitCondition(NAME, "Established=True");
    fixture.create(GADGETS, gadget("one"));
    try (ObjectReader.Following following = fixture.objects.follow(ADDRESS, new Observer(told))) {
      assertThat(next(told, 2)).containsExactly("changed ns/one", "synced");

      fixture.engine.send("DELETE " + DEFINITIONS + "/" + NAME);
      assertThat(next(told, 1)).containsExactly("removed ns/one");
      await(() -> status("GET " + GADGETS) == 404);
      // The watch may end before the catalog has changed, and begin once in vain.
      String last = next(told, 1).getFirst();
      while (!last.equals("synced")) {
        assertThat(last).isEqualTo("restarted");
        last = next(told, 1).getFirst();
      }
      assertThat(told.poll(300, TimeUnit.MILLISECONDS)).as("told while it is gone").isNull();

      fixture.define(NAME, "Gadget", "v1");
      assertThat(next(told, 2)).containsExactly("restarted", "synced");
      fixture.create(GADGETS, gadget("two"));
      assertThat(next(told, 1)).containsExactly("changed ns/two");
      assertThat(following.synced()).isTrue();
    }
  }

  @Test
  void anObserverThatFailsReceivesAllObjectsAgain() throws Exception {
    BlockingQueue<String> told = new LinkedBlockingQueue<>();
    fixture.define(NAME, "Gadget", "v1");
    fixture.awaitCondition(NAME, "Established=True");
    try (ObjectReader.Following _ = fixture.objects.follow(ADDRESS, new Observer(told))) {
      assertThat(next(told, 1)).containsExactly("synced");
      fixture.create(GADGETS, gadget("failing"));
      assertThat(next(told, 4))
          .containsExactly("failing", "restarted", "changed ns/failing", "synced");
    }
  }

  private record Observer(BlockingQueue<String> told, AtomicBoolean failed)
      implements ObjectReader.Observer {
    Observer(BlockingQueue<String> told) {
      this(told, new AtomicBoolean());
    }

    @Override
    public void changed(ObjectKey key, ObjectValue object) {
      if (key.name().equals("failing") && !failed.getAndSet(true)) {
        told.add("failing");
        throw new IllegalStateException("the observer fails once");
      }
      if (object.text("metadata", "deletionTimestamp").isEmpty()) {
        told.add("changed " + key);
      }
    }

    @Override
    public void removed(ObjectKey key) {
      told.add("removed " + key);
    }

    @Override
    public void synced() {
      told.add("synced");
    }

    @Override
    public void restarted() {
      told.add("restarted");
    }
  }

  private static List<String> next(BlockingQueue<String> told, int count)
      throws InterruptedException {
    List<String> next = new ArrayList<>();
    while (next.size() < count) {
      String one = told.poll(10, TimeUnit.SECONDS);
      assertThat(one).as("after %s", next).isNotNull();
      next.add(one);
    }
    return next;
  }

  @Test
  void discoveryWaitsForTheStatusOfACrdThatIsServedAhead() throws Exception {
    Thread discovery = Thread.ofPlatform().unstarted(fixture.engine.catalog::established);
    CompletableFuture<Thread.State> whileAhead = new CompletableFuture<>();
    fixture.engine.catalog.onChange(
        () -> {
          if (!whileAhead.isDone()) {
            discovery.start();
            while (discovery.getState() == Thread.State.RUNNABLE) {
              Thread.onSpinWait();
            }
            whileAhead.complete(discovery.getState());
          }
        });

    fixture.define(NAME, "Gadget", "v1");

    assertThat(whileAhead.get()).isEqualTo(Thread.State.TIMED_WAITING);
  }

  @Test
  void aRequestThatOutlivesItsCrdGetsNotFound() {
    fixture.define(NAME, "Gadget", "v1");
    await(() -> fixture.conditions(NAME).toString().contains("Established=True"));
    RequestBody slowBody =
        () -> {
          assertThat(fixture.engine.send("DELETE " + DEFINITIONS + "/" + NAME).code())
              .isEqualTo(200);
          await(() -> fixture.engine.catalog.get().find(ADDRESS).isEmpty());
          return """
          {"apiVersion": "example.com/v1", "kind": "Gadget",
           "metadata": {"name": "a", "resourceVersion": "1"}}
          """
              .getBytes(StandardCharsets.UTF_8);
        };

    Response response =
        fixture.engine.operations.dispatch(
            EngineClient.resolve(
                RawRequest.loopback(
                    "PUT", GADGETS + "/a", Query.none(), "application/json", slowBody)));

    assertThat(response.status()).isEqualTo(404);
    assertThat(((Response.Content) response).contentType()).startsWith("text/plain");
  }
}
