package io.binnacle.controllers.scheduler.devices;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExtendedResourceClaimTest {
  @Test
  void initContainersReuseTheDevicesOfContainersThatStartLater() {
    ObjectValue pod =
        TestCluster.parse(
            """
            metadata: {name: p}
            spec:
              initContainers:
              - {name: side, restartPolicy: Always, resources: {requests: {x.io/gpu: "1"}}}
              - {name: small, resources: {requests: {x.io/gpu: "3"}}}
              - {name: large, resources: {requests: {x.io/gpu: "5"}}}
              containers:
              - {name: main, resources: {requests: {cpu: "1", x.io/gpu: "2"}}}
            """);
    ExtendedResourceClaim claim = ExtendedResourceClaim.of(Pod.of(pod), Map.of("x.io/gpu", "gpu"));
    assertThat(claim.claim().spec().devices().requests())
        .map(r -> r.name() + "=" + r.exactly().count())
        .containsExactly(
            "container-0-request-0=1", "container-2-request-0=3", "container-3-request-1=2");
    assertThat(claim.mappings())
        .map(m -> m.containerName() + "=" + m.requestName())
        .containsExactly(
            "side=container-0-request-0",
            "main=container-3-request-1",
            "small=container-3-request-1",
            "small=container-2-request-0",
            "large=container-3-request-1",
            "large=container-2-request-0");
  }
}
