package io.binnacle.controllers.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.FakeApi;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.SpiException;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScaleTargetTest {
  private static final String SCALE = "/apis/example.com/v1/namespaces/ns/fleets/a/scale";

  private final FakeApi api = new FakeApi();

  @BeforeEach
  void serveAnAggregatedApi() {
    api.respond(
        "GET /apis",
        "groups: [{name: example.com, versions: [version: v3, version: v2, version: v1]}]");
    api.respond("GET /apis/example.com/v2", "resources: [{name: ships, kind: Ship}]");
    api.respond(
        "GET /apis/example.com/v1",
        "resources: [{name: fleets/status, kind: Fleet}, {name: fleets, kind: Fleet}]");
    api.respond("GET " + SCALE, "{metadata: {namespace: ns, name: a}, spec: {replicas: 2}}");
    api.respond("PUT " + SCALE, "{}");
  }

  private ScaleTarget fetch(String kind) throws SpiException {
    String autoscaler =
        """
        metadata: {namespace: ns}
        spec: {scaleTargetRef: {apiVersion: example.com/v1, kind: %s, name: a}}
        """
            .formatted(kind);
    return ScaleTarget.fetch(
        HorizontalPodAutoscaler.of(TestCluster.parse(autoscaler)), List.of(), api.client());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Fleet", "fleet"})
  void scalesAKindOfAnAggregatedApi(String kind) throws SpiException {
    ScaleTarget target = fetch(kind);
    target.resize(3, api.client());

    assertThat(target.desiredReplicas()).isEqualTo(2);
    assertThat(api.requests()).endsWith("PUT " + SCALE);
  }

  @Test
  void reportsAKindThatNoVersionHas() {
    assertThatThrownBy(() -> fetch("Boat"))
        .hasMessage("no matches for kind \"Boat\" in group \"example.com\"");
  }
}
