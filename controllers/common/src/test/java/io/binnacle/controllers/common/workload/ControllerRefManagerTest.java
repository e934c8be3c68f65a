package io.binnacle.controllers.common.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControllerRefManagerTest {
  private static final ObjectValue OWNER =
      TestCluster.parse(
          """
          metadata: {name: web, namespace: default, uid: "1"}
          spec: {selector: {matchLabels: {app: web}}}
          """);
  private static final ObjectValue ORPHAN = pod("labels: {app: web}");

  private final ControllerRefManager<ReplicaSet, Pod> refManager =
      new ControllerRefManager<>(
          new TypedInformer<>(ReplicaSet.TYPE, new FakeInformer(List.of(OWNER))),
          new TypedInformer<>(Pod.TYPE, new FakeInformer(List.of(ORPHAN))));

  private static ObjectValue pod(String metadata) {
    return TestCluster.parse("metadata: {name: a, namespace: default, %s}".formatted(metadata));
  }

  private static LabelSelector selectorOf(ReplicaSet owner) {
    return Selectors.of(owner.spec().selector());
  }

  /// Knows certain objects.
  private record FakeInformer(List<ObjectValue> objects) implements Informer {
    @Override
    public boolean hasSynced() {
      return true;
    }

    @Override
    public Optional<ObjectValue> get(ObjectKey key) {
      return objects.stream().filter(object -> AnyObject.of(object).key().equals(key)).findFirst();
    }

    @Override
    public List<ObjectValue> list(String namespace) {
      return objects;
    }

    @Override
    public Index index(Function<ObjectValue, ? extends Collection<String>> values) {
      return value ->
          objects.stream().filter(object -> values.apply(object).contains(value)).toList();
    }
  }

  @Test
  void nothingIsClaimedForAnOwnerThatIsGone(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.start(directory)) {
      ReplicaSet owner = ReplicaSet.of(OWNER);
      assertThatThrownBy(
              () -> refManager.claim(owner, selectorOf(owner), new TypedClient(cluster.client())))
          .hasMessage("ReplicaSet default/web has just been deleted");
    }
  }

  @Test
  void changesReconcileOwnersAndPossibleAdopters() {
    Trigger.Keys keys = refManager.trigger(ControllerRefManagerTest::selectorOf).keys();
    ObjectKey web = new ObjectKey("default", "web");
    assertThat(keys.of(Optional.empty(), Optional.of(ORPHAN))).containsExactly(web);
    ObjectValue running = ORPHAN.withAt(TestCluster.parse("phase: Running"), "status");
    assertThat(keys.of(Optional.of(ORPHAN), Optional.of(running)))
        .as("a change of the status")
        .isEmpty();
    assertThat(keys.of(Optional.of(pod("labels: {app: db}")), Optional.of(ORPHAN)))
        .as("new labels")
        .containsExactly(web);
    ObjectValue owned =
        pod(
            "ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: old, uid: '2',"
                + " controller: true}]");
    assertThat(keys.of(Optional.of(owned), Optional.empty()))
        .containsExactly(new ObjectKey("default", "old"));
    ObjectValue legacy =
        pod(
            "ownerReferences: [{apiVersion: extensions/v1beta1, kind: ReplicaSet, name: web,"
                + " uid: '1', controller: true}]");
    assertThat(keys.of(Optional.of(legacy), Optional.empty()))
        .as("an earlier API version")
        .containsExactly(web);
    assertThat(keys.of(Optional.of(owned), Optional.of(ORPHAN)))
        .as("released")
        .containsExactly(new ObjectKey("default", "old"), web);
  }

  @Test
  void anOrphanReconcilesOnlyTheOwnersThatSelectIt() {
    List<ObjectValue> owners =
        List.of(
            owner("default", "both-labels", "matchLabels: {tier: front, app: web}"),
            owner("default", "second-label", "matchLabels: {tier: front}"),
            owner("default", "expression", "matchExpressions: [{key: app, operator: Exists}]"),
            owner("default", "other-tier", "matchLabels: {app: web, tier: back}"),
            owner("default", "other-expression", "matchExpressions: [{key: x, operator: Exists}]"),
            owner("other", "other-namespace", "matchLabels: {app: web}"));
    Trigger.Keys keys =
        new ControllerRefManager<>(
                new TypedInformer<>(ReplicaSet.TYPE, new FakeInformer(owners)),
                new TypedInformer<>(Pod.TYPE, new FakeInformer(List.of())))
            .trigger(ControllerRefManagerTest::selectorOf)
            .keys();

    assertThat(keys.of(Optional.empty(), Optional.of(pod("labels: {app: web, tier: front}"))))
        .extracting(ObjectKey::name)
        .containsExactlyInAnyOrder("both-labels", "second-label", "expression");
  }

  private static ObjectValue owner(String namespace, String name, String selector) {
    return TestCluster.parse(
        "{metadata: {namespace: %s, name: %s}, spec: {selector: {%s}}}"
            .formatted(namespace, name, selector));
  }
}
