package io.binnacle.apis.core.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apis.engine.EngineFixture;
import io.binnacle.controllermanager.time.VirtualThreadScope;
import io.binnacle.kernel.engine.EngineClient;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What `namespaced_resources_deleter.go` does, look by look.
class NamespacedResourcesDeleterTest {
  private static final String NAMESPACES = "/api/v1/namespaces";
  private static final String NAMESPACE = NAMESPACES + "/ns";
  private static final String POD =
      """
      {"metadata":{"name":"web","finalizers":[%s]},
       "spec":{"nodeName":"%s","containers":[{"name":"c","image":"i"}]}}
      """;
  private static final String ALL_DELETED =
      "NamespaceDeletionContentFailure=False ContentDeleted:"
          + " All content successfully deleted, may be waiting on finalization";
  private static final String NO_FINALIZERS =
      "NamespaceFinalizersRemaining=False ContentHasNoFinalizers:"
          + " All content-preserving finalizers finished";

  private RemoteObjectDeleter remoteObjects = RemoteObjectDeleter.NONE;
  private EngineFixture engine;

  @BeforeEach
  void createNamespace() throws Exception {
    engine = new EngineFixture();
    send("POST " + NAMESPACES, "{\"metadata\":{\"name\":\"ns\"}}");
    create("configmaps", "policy", "");
    send(
        "POST /apis/networking.k8s.io/v1/namespaces/ns/networkpolicies",
        "{\"metadata\":{\"name\":\"guard\"},\"spec\":{\"podSelector\":{}}}");
  }

  @AfterEach
  void close() {
    engine.close();
  }

  @Test
  void nothingElseGoesWhileAFinalizerKeepsAPod() throws Exception {
    send("POST " + NAMESPACE + "/pods", POD.formatted("\"example.com/hold\"", ""));
    String uid = deleteNamespace();

    NamespaceContent left = look(deleter(), uid);

    assertThat(engine.send("GET " + NAMESPACE + "/pods/web").text("metadata", "deletionTimestamp"))
        .isNotEmpty();
    assertThat(others()).containsExactly(200, 200);
    assertThat(conditions())
        .containsExactly(
            "NamespaceDeletionDiscoveryFailure=False ResourcesDiscovered:"
                + " All resources successfully discovered",
            "NamespaceDeletionGroupVersionParsingFailure=False ParsedGroupVersions:"
                + " All legacy kube types successfully parsed",
            ALL_DELETED,
            "NamespaceContentRemaining=True SomeResourcesRemain:"
                + " Some resources are remaining: pods. has 1 resource instances",
            "NamespaceFinalizersRemaining=True SomeFinalizersRemain: Some content in the namespace"
                + " has finalizers remaining: example.com/hold in 1 resource instances");
    // The pod's own 30 seconds come first, then 15 for whoever owns the finalizer.
    assertThat(left.estimateSeconds()).isEqualTo(30);
    assertThat(look(deleter(31), uid).estimateSeconds()).isEqualTo(15);

    engine.patch(NAMESPACE + "/pods/web", "{\"metadata\":{\"finalizers\":null}}");
    assertThat(look(deleter(), uid).isEmpty()).isTrue();
    assertThat(engine.send("GET " + NAMESPACE).code()).isEqualTo(404);
    assertThat(others()).containsExactly(404, 404);
  }

  @Test
  void theObjectsOfOtherServersGoAfterThePodsAndKeepTheNamespace() throws Exception {
    GroupVersionResource toys = new GroupVersionResource("example.com", "v1", "toys");
    List<RemoteObjectDeleter.Remaining> attempts =
        new ArrayList<>(
            List.of(
                new RemoteObjectDeleter.Remaining(
                    Map.of(toys, List.of(ObjectValue.empty())), List.of("refused"), List.of()),
                new RemoteObjectDeleter.Remaining(
                    Map.of(), List.of(), List.of("a.com/v1", "b.com/v2")),
                RemoteObjectDeleter.NONE.delete("")));
    remoteObjects = _ -> attempts.removeFirst();
    send("POST " + NAMESPACE + "/pods", POD.formatted("\"example.com/hold\"", ""));
    String uid = deleteNamespace();
    look(deleter(), uid);
    assertThat(attempts).as("the pods come first").hasSize(3);
    engine.patch(NAMESPACE + "/pods/web", "{\"metadata\":{\"finalizers\":null}}");

    NamespaceContent left = look(deleter(), uid);
    assertThat(deleter().hasRemaining("ns", left)).isTrue();
    assertThat(conditions())
        .contains(
            "NamespaceDeletionContentFailure=True ContentDeletionFailed: Failed to delete all"
                + " resource types, 2 remaining: refused, unexpected items still remain in"
                + " namespace: ns for gvr: example.com/v1, Resource=toys",
            "NamespaceContentRemaining=True SomeResourcesRemain:"
                + " Some resources are remaining: toys.example.com has 1 resource instances");

    assertThat(look(deleter(), uid).isEmpty()).isFalse();
    assertThat(conditions())
        .contains(
            "NamespaceDeletionDiscoveryFailure=True DiscoveryFailed: Discovery failed for some"
                + " groups, 2 failing: unable to retrieve the complete list of server APIs:"
                + " a.com/v1: stale GroupVersion discovery: a.com/v1,"
                + " b.com/v2: stale GroupVersion discovery: b.com/v2");

    assertThat(look(deleter(), uid).isEmpty()).isTrue();
    assertThat(engine.send("GET " + NAMESPACE).code()).isEqualTo(404);
  }

  @Test
  void aPodHasItsTimeToEnd() throws Exception {
    send("POST " + NAMESPACE + "/pods", POD.formatted("", "node"));
    String uid = deleteNamespace();

    NamespaceContent left = look(deleter(), uid);

    assertThat(left.estimateSeconds()).isEqualTo(30);
    assertThat(left.failures()).isEmpty();
    assertThat(others()).containsExactly(200, 200);
    assertThat(conditions()).contains(ALL_DELETED, NO_FINALIZERS);

    // As its kubelet does when the containers have stopped.
    engine.send("DELETE " + NAMESPACE + "/pods/web", "{\"gracePeriodSeconds\":0}");
    assertThat(look(deleter(), uid).isEmpty()).isTrue();
    assertThat(engine.send("GET " + NAMESPACE).code()).isEqualTo(404);
  }

  @Test
  void aPodWhoseNodeIsGoneIsUnexpectedOnceItsTimeIsUp() throws Exception {
    send("POST " + NAMESPACE + "/pods", POD.formatted("", "gone"));
    String uid = deleteNamespace();

    NamespaceContent left = look(deleter(31), uid);

    assertThat(left.estimateSeconds()).isZero();
    assertThat(others()).containsExactly(200, 200);
    assertThat(conditions())
        .contains(
            "NamespaceDeletionContentFailure=True ContentDeletionFailed: Failed to delete all"
                + " resource types, 1 remaining: unexpected items still remain in namespace: ns for"
                + " gvr: /v1, Resource=pods",
            NO_FINALIZERS);
  }

  @Test
  void failedDeletionsAreReportedAndBlockOnlyFinalization() throws Exception {
    String uid = deleteNamespace();
    AtomicBoolean refuses = new AtomicBoolean(true);
    NamespacedResourcesDeleter deleter =
        deleter(
            request -> {
              if (refuses.get() && deletes(request, "configmaps")) {
                throw ApiErrors.forbidden(request.resource(), request.name(), "kept");
              }
            });

    assertThat(look(deleter, uid).failures()).hasSize(1);

    assertThat(others()).containsExactly(200, 404);
    assertThat(conditions())
        .contains(
            "NamespaceDeletionContentFailure=True ContentDeletionFailed: Failed to delete all"
                + " resource types, 1 remaining: configmaps \"policy\" is forbidden: kept");

    refuses.set(false);
    assertThat(look(deleter, uid).isEmpty()).isTrue();
    assertThat(engine.send("GET " + NAMESPACE).code()).isEqualTo(404);
  }

  @Test
  void policiesStayWhilePodsCannotBeDeleted() throws Exception {
    send("POST " + NAMESPACE + "/pods", POD.formatted("", ""));
    String uid = deleteNamespace();
    NamespacedResourcesDeleter deleter =
        deleter(
            request -> {
              if (deletes(request, "pods")) {
                throw ApiErrors.forbidden(request.resource(), request.name(), "kept");
              }
            });

    look(deleter, uid);

    assertThat(others()).containsExactly(200, 200);
    assertThat(conditions())
        .contains(
            "NamespaceDeletionContentFailure=True ContentDeletionFailed: Failed to delete all"
                + " resource types, 1 remaining: pods \"web\" is forbidden: kept");
  }

  @Test
  void theNextPassDeletesObjectsCreatedMeanwhile() throws Exception {
    String uid = deleteNamespace();
    AtomicBoolean late = new AtomicBoolean(true);
    NamespacedResourcesDeleter deleter =
        deleter(
            request -> {
              if (deletes(request, "networkpolicies") && late.getAndSet(false)) {
                create("configmaps", "late", "");
                send("POST " + NAMESPACE + "/pods", POD.formatted("", ""));
              }
            });

    assertThat(look(deleter, uid).byResource())
        .containsOnlyKeys(
            GroupVersionResource.core("pods"), GroupVersionResource.core("configmaps"));
    assertThat(engine.send("GET " + NAMESPACE).code()).isEqualTo(200);

    assertThat(look(deleter, uid).isEmpty()).isTrue();
    assertThat(engine.send("GET " + NAMESPACE).code()).isEqualTo(404);
    assertThat(engine.send("GET " + NAMESPACE + "/configmaps/late").code()).isEqualTo(404);
  }

  @Test
  void aRecreatedNamespaceKeepsItsContent() throws Exception {
    String uid = deleteNamespace();
    AtomicBoolean first = new AtomicBoolean(true);
    NamespacedResourcesDeleter deleter =
        deleter(
            request -> {
              if (deletes(request, "configmaps") && first.getAndSet(false)) {
                // Another controller was quicker, and somebody creates all of it again.
                look(deleter(), uid);
                send("POST " + NAMESPACES, "{\"metadata\":{\"name\":\"ns\"}}");
                create("configmaps", "policy", "");
              }
            });

    look(deleter, uid);

    assertThat(engine.send("GET " + NAMESPACE).text("status", "phase")).isEqualTo("Active");
    assertThat(engine.send("GET " + NAMESPACE + "/configmaps/policy").code()).isEqualTo(200);
  }

  @Test
  void doesNotReactToAnotherControllersConditions() throws Exception {
    create("configmaps", "kept", "\"example.com/hold\"");
    String uid = deleteNamespace();
    NamespacedResourcesDeleter deleter = deleter();
    NamespaceContent left = look(deleter, uid);
    String version =
        engine
            .patch(NAMESPACE + "/status", "{\"status\":{\"conditions\":null}}")
            .text("metadata", "resourceVersion");

    assertThat(deleter.delete("ns", uid, Optional.of(left))).isEqualTo(left);

    assertThat(engine.send("GET " + NAMESPACE).text("metadata", "resourceVersion"))
        .isEqualTo(version);
  }

  @Test
  void otherFinalizersKeepAnEmptyNamespace() throws Exception {
    ObjectValue namespace = engine.send("GET " + NAMESPACE).body();
    send(
        "PUT " + NAMESPACE + "/finalize",
        "{\"metadata\":{\"name\":\"ns\",\"resourceVersion\":\"%s\"},\"spec\":{\"finalizers\":[\"example.com/a\",\"kubernetes\"]}}"
            .formatted(namespace.text("metadata", "resourceVersion").orElseThrow()));
    String uid = deleteNamespace();

    look(deleter(), uid);

    assertThat(engine.send("GET " + NAMESPACE).body().items("spec", "finalizers"))
        .containsExactly(Value.of("example.com/a"));
    assertThat(conditions()).contains(ALL_DELETED, NO_FINALIZERS);
  }

  @Test
  void thousandsGoInOneLookThatWritesTheNamespaceTwice() throws Exception {
    for (int i = 0; i < 3_000; i++) {
      create("configmaps", "map-" + i, "");
    }
    String uid = deleteNamespace();
    ConcurrentLinkedQueue<String> writes = new ConcurrentLinkedQueue<>();
    NamespacedResourcesDeleter deleter =
        deleter(
            request -> {
              if (request.verb() == Verb.UPDATE) {
                writes.add(request.subresource());
              }
            });

    assertThat(look(deleter, uid).isEmpty()).isTrue();

    assertThat(engine.send("GET " + NAMESPACE).code()).isEqualTo(404);
    assertThat(writes).containsExactly("status", "finalize");
  }

  /// Looks at a request before it is carried out.
  private interface Before {
    void dispatch(OperationRequest request) throws Exception;
  }

  private NamespacedResourcesDeleter deleter() {
    return deleter(0);
  }

  private NamespacedResourcesDeleter deleter(int secondsLater) {
    return deleter(
        engine.operations, Clock.offset(Clock.systemUTC(), Duration.ofSeconds(secondsLater)));
  }

  private NamespacedResourcesDeleter deleter(Before before) {
    return deleter(
        request -> {
          try {
            before.dispatch(request);
          } catch (RuntimeException refused) {
            throw refused;
          } catch (Exception e) {
            throw new AssertionError(e);
          }
          return engine.operations.dispatch(request);
        },
        Clock.systemUTC());
  }

  private NamespacedResourcesDeleter deleter(OperationDispatcher operations, Clock clock) {
    return new NamespacedResourcesDeleter(
        () -> EngineFixture.CATALOG,
        engine.store,
        engine.client(operations),
        remoteObjects,
        new VirtualThreadScope(ServerTime.system()),
        clock);
  }

  private static NamespaceContent look(NamespacedResourcesDeleter deleter, String uid)
      throws Exception {
    return deleter.delete("ns", uid, Optional.empty());
  }

  private static boolean deletes(OperationRequest request, String resource) {
    return request.verb() == Verb.DELETE && request.resource().resource().equals(resource);
  }

  private String deleteNamespace() {
    return engine.send("DELETE " + NAMESPACE).text("metadata", "uid");
  }

  private void create(String resource, String name, String finalizers) {
    send(
        "POST " + NAMESPACE + "/" + resource,
        "{\"metadata\":{\"name\":\"%s\",\"finalizers\":[%s]}}".formatted(name, finalizers));
  }

  private void send(String request, String body) {
    EngineClient.Answer answer = engine.send(request, body);
    assertThat(answer.code()).as("%s: %s", request, answer.body()).isLessThan(300);
  }

  /// How the server answers for the ConfigMap and for the NetworkPolicy.
  private List<Integer> others() {
    return List.of(
        engine.send("GET " + NAMESPACE + "/configmaps/policy").code(),
        engine.send("GET /apis/networking.k8s.io/v1/namespaces/ns/networkpolicies/guard").code());
  }

  private List<String> conditions() {
    return NamespaceConditionsTest.told(engine.send("GET " + NAMESPACE).body());
  }
}
