package io.binnacle.controllers.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.FakeApi;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AggregatedObjectCounterTest {
  private static final String LIST = "GET /apis/example.com/v1/namespaces/ns/widgets";

  private final FakeApi api = new FakeApi();
  private final AggregatedObjectCounter counts = new AggregatedObjectCounter(api.client());

  AggregatedObjectCounterTest() {
    api.respond("GET /apis", "groups: [{name: example.com, versions: [version: v1]}]");
    api.respond(
        "GET /apis/example.com/v1",
        """
        resources:
        - {name: widgets, kind: Widget, namespaced: true, verbs: [create, list, watch, delete]}
        - {name: metrics, kind: Metric, namespaced: true, verbs: [get, list]}
        """);
  }

  @Test
  void countsAllPages() throws Exception {
    api.respond(LIST + " limit=500", "{metadata: {continue: next}, items: [{}, {}]}");
    api.respond(LIST + " continue=next limit=500", "items: [{}]");

    assertThat(counts.count("count/widgets.example.com", "ns", List.of())).contains(3L);
  }

  @Test
  void aListWithoutEndFails() {
    api.respond(LIST + " limit=500", "metadata: {continue: a}");
    api.respond(LIST + " continue=a limit=500", "metadata: {continue: b}");
    api.respond(LIST + " continue=b limit=500", "metadata: {continue: a}");

    assertThatThrownBy(() -> counts.count("count/widgets.example.com", "ns", List.of()))
        .hasMessageEndingWith("has more than 200 pages");
  }

  @Test
  void aListThatFailsIsNotCountedAsEmpty() {
    assertThatThrownBy(() -> counts.count("count/widgets.example.com", "ns", List.of()))
        .isInstanceOf(ControllerClient.ApiFailure.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"count/metrics.example.com", "count/widgets.other.example", "count/pods"})
  void otherNamesHaveNoCount(String name) throws Exception {
    assertThat(counts.count(name, "ns", List.of())).isEmpty();
  }

  @Test
  void aLocalGroupNeedsNoRequest() throws Exception {
    ApiResource local =
        new ApiResource(
            new GroupVersionResource("example.com", "v1", "widgets"), "Widget", true, Set.of());

    assertThat(counts.count("count/widgets.example.com", "ns", List.of(local))).isEmpty();
    assertThat(api.requests()).isEmpty();
  }
}
