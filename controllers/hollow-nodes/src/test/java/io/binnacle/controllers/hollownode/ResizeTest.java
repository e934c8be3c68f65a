package io.binnacle.controllers.hollownode;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pods are resized on a hollow node with 32 CPUs.
class ResizeTest {
  private static final String CONTAINER =
      "containers: [{name: c, image: a, resources: {requests: {cpu: '%d'}}}]";
  private static final String POD_LEVEL = "resources: {requests: {cpu: '%d'}}";

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, Map.of("hollow-nodes", TestCluster.parse("count: 1")));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deleteAll() {
    cluster.list(Pod.TYPE.resource()).forEach(pod -> delete(AnyObject.of(pod).name()));
  }

  private static void run(String name, String spec) {
    cluster.create(
        Pod.TYPE.resource(),
        "{metadata: {name: %s}, spec: {nodeName: hollow-0, %s}}".formatted(name, spec));
    eventually(name + " is ready", () -> Pods.isReady(Pod.of(pod(name))));
  }

  private static void delete(String name) {
    cluster.delete(Pod.TYPE.resource(), name, "");
    eventually(name + " is gone", () -> cluster.find(Pod.TYPE.resource(), name).isEmpty());
  }

  private static void resize(String name, String spec) {
    cluster.patch(Pod.TYPE.resource(), name, "resize", "spec: {" + spec + "}");
    long generation = Pod.of(pod(name)).metadata().generation();
    eventually(
        "the node has seen it",
        () -> pod(name).integer("status", "observedGeneration").orElseThrow() == generation);
  }

  private static ObjectValue pod(String name) {
    return cluster.get(Pod.TYPE.resource(), name);
  }

  private static String allocated(String name) {
    ObjectValue container = pod(name).objects("status", "containerStatuses").getFirst();
    return container.text("allocatedResources", "cpu").orElse("");
  }

  @Test
  void aResizeWaitsForRoomAndTakesNoneMeanwhile() {
    run("a", CONTAINER.formatted(12));
    run("b", CONTAINER.formatted(12));

    resize("a", CONTAINER.formatted(25));

    ObjectValue pending =
        Conditions.find(AnyObject.of(pod("a")), "PodResizePending")
            .map(Condition::json)
            .orElseThrow();
    assertThat(pending.text("reason")).contains("Deferred");
    assertThat(pending.text("message"))
        .contains(
            "Node didn't have enough resource: cpu, requested: 25000, used: 12000, capacity: 32000");
    assertThat(pending.integer("observedGeneration")).contains(2L);
    assertThat(allocated("a")).isEqualTo("12");
    eventually(
        "there is an Event",
        () ->
            cluster.list(GroupVersionResource.core("events")).stream()
                .anyMatch(event -> event.hasTextAt("ResizeDeferred", "reason")));
    run("c", CONTAINER.formatted(7));
    cluster.assertResyncWritesNothing();

    delete("b");

    eventually("it is granted", () -> allocated("a").equals("25"));
    assertThat(AllocatedResources.isDeferred(Pod.of(pod("a")))).isFalse();
  }

  @Test
  void roomForOneResizeIsGrantedOnce() {
    List<String> names = List.of("a", "b", "c", "d");
    run("large", CONTAINER.formatted(28));
    names.forEach(name -> run(name, CONTAINER.formatted(1)));
    names.forEach(name -> resize(name, CONTAINER.formatted(20)));

    resize("large", CONTAINER.formatted(1));

    TestCluster.Call<Boolean> isOneGranted =
        () -> names.stream().filter(name -> allocated(name).equals("20")).count() == 1;
    eventually("one is granted", isOneGranted);
    cluster.remains("no other is granted", isOneGranted);
  }

  @Test
  void podLevelResourcesAreResizedAndADeferredResizeCanBeTakenBack() {
    run("a", POD_LEVEL.formatted(2) + ", containers: [{name: c, image: a}]");
    run("b", CONTAINER.formatted(12));

    resize("a", POD_LEVEL.formatted(3));
    assertThat(pod("a").text("status", "resources", "requests", "cpu")).contains("3");

    resize("a", POD_LEVEL.formatted(25));
    assertThat(AllocatedResources.isDeferred(Pod.of(pod("a")))).isTrue();
    assertThat(pod("a").text("status", "allocatedResources", "cpu")).contains("3");

    resize("a", POD_LEVEL.formatted(3));
    assertThat(AllocatedResources.isDeferred(Pod.of(pod("a")))).isFalse();
  }
}
