package io.binnacle.controllers.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.apiextensions.v1.CustomResourceDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A custom kind that has an object is no longer served.
@Timeout(60)
class ServedKindsTest {
  private static final ApiResource SHIPS =
      new ApiResource(
          new GroupVersionResource("example.com", "v1", "ships"),
          "Ship",
          true,
          Set.of("delete", "list", "watch"));
  private static final String KIND = "Ship.example.com";
  private static final ObjectKey SHIP = new ObjectKey("default", "argo");
  private static final String UNSERVED = "spec: {versions: [{name: v1, served: false}]}";

  private final List<ApiResource> served = new ArrayList<>(List.of(SHIPS));
  private final FakeReader objects = new FakeReader();
  private final OwnerGraph graph = new OwnerGraph(_ -> {}, _ -> false);
  private final ServedKinds kinds =
      new ServedKinds(() -> served, objects, Duration.ofDays(1), graph, new AbsentOwners());

  @BeforeEach
  void stopServing() throws SpiException {
    kinds.refresh();
    objects.observers.getFirst().changed(SHIP, TestCluster.parse("metadata: {uid: '1'}"));
    assertThat(graph.hasObjects(KIND)).isTrue();
    served.clear();
  }

  @Test
  void doesNotWaitForDeletionsWhenTheCrdStays() throws SpiException {
    objects.definition = Optional.of(TestCluster.parse(UNSERVED));
    assertThat(kinds.refresh()).isTrue();
    assertThat(graph.hasObjects(KIND)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}, " + UNSERVED + "}",
        "spec: {versions: [{name: v1, served: true}]}"
      })
  void waitsForDeletionsWhenTheCrdIsDeletedOrCreatedAgain(String definition) throws Exception {
    objects.definition =
        definition.isEmpty() ? Optional.empty() : Optional.of(TestCluster.parse(definition));
    FutureTask<Boolean> refresh = new FutureTask<>(kinds::refresh);
    Thread thread = Thread.ofPlatform().daemon().start(refresh);
    TestCluster.eventually("it waits", () -> thread.getState() == Thread.State.TIMED_WAITING);

    objects.observers.getFirst().removed(SHIP);
    assertThat(refresh.get()).isTrue();
  }

  private static final class FakeReader implements ObjectReader {
    private final List<Observer> observers = new ArrayList<>();
    private Optional<ObjectValue> definition = Optional.empty();

    @Override
    public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
      return definition.filter(
          _ ->
              resource.equals(CustomResourceDefinition.TYPE.resource())
                  && key.equals(new ObjectKey("", "ships.example.com")));
    }

    @Override
    public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Following follow(GroupVersionResource resource, Observer observer) {
      observers.add(observer);
      return new Following() {
        @Override
        public boolean synced() {
          return true;
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public Following followBeforeResponse(GroupVersionResource resource, Observer observer) {
      return follow(resource, observer);
    }
  }
}
