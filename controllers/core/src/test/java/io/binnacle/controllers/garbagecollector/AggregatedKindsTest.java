package io.binnacle.controllers.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.FakeApi;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.apiregistration.v1.APIService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AggregatedKindsTest {
  private static final String GROUP = "example.com";
  private static final String KIND = "Widget.example.com";
  private static final String DISCOVERY = "GET /apis/example.com/v1";
  private static final String LIST = DISCOVERY + "/widgets limit=500";
  private static final ObjectKey FIRST = new ObjectKey("ns", "a");
  private static final ObjectKey SECOND = new ObjectKey("ns", "b");

  private final FakeApi api = new FakeApi();
  private final OwnerGraph graph = new OwnerGraph(_ -> {}, _ -> false);
  private final List<ObjectValue> apiServices =
      new ArrayList<>(
          List.of(TestCluster.parse("spec: {group: example.com, version: v1, service: {}}")));
  private final AggregatedKinds kinds =
      new AggregatedKinds(() -> APIService.TYPE.views(apiServices), _ -> false, graph);

  @BeforeEach
  void poll() {
    api.respond(
        DISCOVERY,
        """
        resources:
        - {name: widgets/status, kind: Widget, namespaced: true, verbs: [get]}
        - {name: widgets, kind: Widget, namespaced: true, verbs: [get, list, watch, delete]}
        - {name: metrics, kind: Metric, verbs: [get, list]}
        """);
    api.respond(
        LIST, "{metadata: {continue: next}, items: [metadata: {namespace: ns, name: a, uid: a}]}");
    api.respond(
        DISCOVERY + "/widgets continue=next limit=500",
        "items: [metadata: {namespace: ns, name: b, uid: b, resourceVersion: opaque}]");
    assertThat(kinds.poll(GROUP, api.client())).isTrue();
  }

  @Test
  void listsAllPagesOfTheCollectableKinds() {
    assertThat(graph.find(KIND, FIRST)).isPresent();
    assertThat(graph.find(KIND, SECOND)).isPresent();
    assertThat(kinds.collectable(api.client())).map(Kind::name).containsExactly(KIND);

    api.respond(LIST, "items: []");
    assertThat(kinds.poll(GROUP, api.client())).isFalse();
    assertThat(graph.hasObjects(KIND)).isFalse();
  }

  @Test
  void keepsTheObjectsOfAnUnavailableApiUntilItIsUnregistered() {
    api.forget(DISCOVERY);
    api.forget(LIST);
    assertThat(kinds.poll(GROUP, api.client())).isFalse();
    assertThat(graph.hasObjects(KIND)).isTrue();

    apiServices.clear();
    assertThat(kinds.poll(GROUP, api.client())).isTrue();
    assertThat(graph.hasObjects(KIND)).isFalse();
  }

  @Test
  void takesAnOwnerForAbsentOnlyWhileItsKindIsServed() throws SpiException {
    assertThat(stateOfOwner("Widget", "a", "a")).isEqualTo(OwnerState.EXISTS);
    assertThat(stateOfOwner("widget", "gone", "c")).isEqualTo(OwnerState.ABSENT);

    api.forget(DISCOVERY);
    assertThat(stateOfOwner("Widget", "unreachable", "d")).isEqualTo(OwnerState.UNOBSERVED);
  }

  @Test
  void doesNotTakeAWrongNameForAnotherNamespace() {
    OwnerRef reference = reference("Widget", "typo", "a");

    assertThat(graph.isInOtherNamespace(dependent(SECOND), reference)).isFalse();
    assertThat(graph.isInOtherNamespace(dependent(new ObjectKey("other", "b")), reference))
        .isTrue();
  }

  @Test
  void readsAnObjectFromItsApiToRemoveAFinalizer() throws SpiException {
    String path = " /apis/example.com/v1/namespaces/ns/widgets/a";
    api.respond("GET" + path, "metadata: {uid: a, resourceVersion: '1', finalizers: [orphan]}");

    new ObjectWrites(api.client()).removeFinalizer(graph.find(KIND, FIRST).orElseThrow(), "orphan");

    assertThat(api.requests()).endsWith("PATCH" + path);
  }

  private OwnerState stateOfOwner(String kind, String name, String uid) throws SpiException {
    AbsentOwners absent = new AbsentOwners();
    ServedKinds local = new ServedKinds(List::of, api.client(), Duration.ZERO, graph, absent);
    return new OwnerLookup(graph, local, kinds, absent, KubernetesRelease.DEFAULT.defaults())
        .stateOf(dependent(SECOND), reference(kind, name, uid), api.client());
  }

  private GraphNode dependent(ObjectKey key) {
    return GraphNode.of(kinds.find(KIND).orElseThrow(), key, ObjectValue.empty());
  }

  private static OwnerRef reference(String kind, String name, String uid) {
    return new OwnerRef(new GroupVersionKind(GROUP, "v1", kind), name, uid, false, false);
  }
}
