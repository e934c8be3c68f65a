package io.binnacle.kernel.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.catalog.MadeUpResource;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.operation.DeletionStrategy;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.RelatedWrites;
import io.binnacle.kernel.operation.ResourceHandlers;
import io.binnacle.kernel.operation.ResourceHandlers.Route;
import io.binnacle.kernel.operation.UpdateObserver;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.RelatedWrite;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.StoredResource;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.UpdateStrategy;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.write.ObjectSizeLimit;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tck.storage.ReferenceStore;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The generic operations on a made-up kind, and each thing that a resource can plug into them.
class ResourceEngineTest extends EngineClient {
  private static final String GIZMOS = "/api/v1/namespaces/ns/gizmos";
  private static final String SPROCKETS = "/api/v1/namespaces/ns/sprockets";

  private final StorageBackend backend =
      new ReferenceStore(System::nanoTime, Duration.ofMinutes(5));
  private final ObjectStore store =
      new ObjectStore(
          backend,
          MadeUpResource.CATALOG.allServed().stream().map(StoredResource::of).toList(),
          new StorageMetrics(new MetricRegistry()),
          ServerTime.system());
  private final ResourceEngine engine =
      ResourceEngine.of(
          new LiveCatalog(MadeUpResource.CATALOG),
          store,
          new OpenAdmission(),
          _ -> {},
          (_, _) -> Optional.empty(),
          Set.of(),
          ObjectSizeLimit.DEFAULT,
          Clock.systemUTC(),
          new Random(1));

  private Strategy strategy = MadeUpResource.GIZMOS.strategy();
  private DeletionStrategy deletion = DeletionStrategy.DEFAULT;
  private RelatedWrites relatedWrites = RelatedWrites.NONE;
  private Map<Route, Operation> operations = Map.of();

  @Override
  protected OperationDispatcher dispatcher() {
    return engine.dispatcher(
        Map.of(
            MadeUpResource.GIZMOS.definition().address(),
            new ResourceHandlers(
                strategy, deletion, relatedWrites, UpdateObserver.NONE, operations)));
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

  private Answer create(String name, String spec) {
    return send(
        "POST " + GIZMOS,
        json(
            "{'apiVersion':'v1','kind':'Gizmo','metadata':{'name':'"
                + name
                + "'},'spec':"
                + spec
                + ",'status':{'size':9}}"));
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  @Test
  void anObjectIsDefaultedValidatedStoredAndWatched() throws Exception {
    assertThat(create("bad", "{'size':-1}").code()).isEqualTo(422);
    Answer created = create("a", "{}");
    assertThat(created.code()).isEqualTo(201);
    assertThat(created.body().integer("spec", "size")).contains(1L);
    assertThat(created.body().integer("status", "size")).isEmpty();
    assertThat(create("a", "{}").code()).isEqualTo(409);

    Answer patched = patch(GIZMOS + "/a", json("{'spec':{'size':2}}"));
    assertThat(patched.body().integer("metadata", "generation")).contains(2L);
    assertThat(send("GET " + GIZMOS + "/a").body()).isEqualTo(patched.body());
    assertThat(send("GET " + GIZMOS).body().items("items")).hasSize(1);
    assertThat(send("DELETE " + GIZMOS + "/a").code()).isEqualTo(200);
    assertThat(send("GET " + GIZMOS + "/a").code()).isEqualTo(404);

    String since = created.text("metadata", "resourceVersion");
    assertThat(watch(GIZMOS + "?watch=true&resourceVersion=" + since, 2))
        .extracting(event -> event.text("type").orElseThrow())
        .containsExactly("MODIFIED", "DELETED");
  }

  @Test
  void statusChangesOnlyThroughItsSubresource() {
    create("a", "{'size':2}");
    String change = json("{'spec':{'size':3},'status':{'size':4}}");
    ObjectValue throughStatus = patch(GIZMOS + "/a/status", change).body();
    assertThat(throughStatus.integer("spec", "size")).contains(2L);
    assertThat(throughStatus.integer("status", "size")).contains(4L);
    assertThat(patch(GIZMOS + "/a", json("{'status':{'size':5}}")).body().integer("status", "size"))
        .contains(4L);
  }

  @Test
  void serverSideApplyReportsConflicts() {
    String gizmo = "{apiVersion: v1, kind: Gizmo, metadata: {name: a}, spec: {size: %d}}";
    String type = "application/apply-patch+yaml";
    assertThat(send("PATCH " + GIZMOS + "/a?fieldManager=one", gizmo.formatted(2), type).code())
        .isEqualTo(201);
    assertThat(send("PATCH " + GIZMOS + "/a?fieldManager=two", gizmo.formatted(3), type).code())
        .isEqualTo(409);
  }

  @Test
  void anOwnOperationHandlesOnlyItsRoute() {
    operations =
        Map.of(
            new Route(Verb.CREATE, "exec"),
            target ->
                new Response.Content(
                    202,
                    "application/json",
                    JsonWriter.write(ObjectValue.of("name", Value.of(target.key().name())))));
    assertThat(send("POST " + GIZMOS + "/a/exec", "{}").text("name")).isEqualTo("a");
    assertThat(send("POST " + GIZMOS + "/a/log", "{}").code()).isEqualTo(404);
    assertThat(send("POST " + SPROCKETS + "/a/exec", "{}").code()).isEqualTo(404);
  }

  @Test
  void theStrategyOfTheHandlersUpdatesThroughOtherSubresources() {
    create("a", "{}");
    String change = json("{'spec':{'size':3},'data':{'k':'v'}}");
    assertThat(patch(GIZMOS + "/a/log", change).code()).isEqualTo(404);
    strategy =
        new Strategy() {
          @Override
          public KindTraits traits() {
            return KindTraits.plain();
          }

          @Override
          public Optional<UpdateStrategy> updateThrough(String subresource) {
            return Optional.of((object, old, _) -> ObjectValues.copyMember(old, object, "data"));
          }
        };
    ObjectValue updated = patch(GIZMOS + "/a/log", change).body();
    assertThat(updated.text("data", "k")).contains("v");
    assertThat(updated.integer("spec", "size")).contains(1L);
  }

  @Test
  void ownFinalizersKeepAnObjectAfterItsLastFinalizerIsRemoved() {
    deletion =
        new DeletionStrategy() {
          @Override
          public boolean hasOwnFinalizers(ObjectValue object) {
            return !object.items("spec", "locks").isEmpty();
          }
        };
    create("a", "{'locks':['x']}");
    patch(GIZMOS + "/a", json("{'metadata':{'finalizers':['example.com/f']}}"));
    send("DELETE " + GIZMOS + "/a");
    patch(GIZMOS + "/a", json("{'metadata':{'finalizers':null}}"));
    assertThat(send("GET " + GIZMOS + "/a").code()).isEqualTo(200);
    patch(GIZMOS + "/a", json("{'spec':{'locks':null}}"));
    assertThat(send("GET " + GIZMOS + "/a").code()).isEqualTo(404);
  }

  @Test
  void relatedWritesAreInTheCommitOfTheObject() {
    relatedWrites =
        (key, before, after) ->
            List.of(
                new RelatedWrite(
                    MadeUpResource.SPROCKETS.definition(),
                    key,
                    before.map(ObjectVersion::revision).orElse(0L),
                    after.map(gizmo -> gizmo.with("kind", Value.of("Sprocket")))));
    String version = create("a", "{}").text("metadata", "resourceVersion");
    assertThat(send("GET " + SPROCKETS + "/a").text("metadata", "resourceVersion"))
        .isEqualTo(version);
    send("DELETE " + GIZMOS + "/a");
    assertThat(send("GET " + SPROCKETS + "/a").code()).isEqualTo(404);
  }
}
