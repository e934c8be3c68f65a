package io.binnacle.controllers.hollownode.kubelet;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.controller.KubeletHost;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.core.v1.Pod;
import java.net.http.HttpResponse;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Requests through `nodes/NAME/proxy` to two nodes that have the same kubelet port.
class SharedPortTest {
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, Map.of("hollow-nodes", TestCluster.parse("{count: 1}")));
    cluster.create(NODES, "metadata: {name: other, annotations: {binnacle.io/hollow: 'true'}}");
    cluster.create(
        Pod.TYPE.resource(),
        "{metadata: {name: web}, spec: {nodeName: other, containers: [{name: c, image: i}]}}");
    eventually("the pod runs", () -> Pods.isReady(Pod.of(cluster.get(Pod.TYPE.resource(), "web"))));
    eventually("both nodes exist", () -> cluster.list(NODES).size() == 2);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static HttpResponse<String> proxy(String node, String path, String... headers)
      throws Exception {
    try (KubeletClient admin = KubeletClient.anonymous(cluster.port())) {
      return admin.get("/api/v1/nodes/" + node + "/proxy" + path, headers);
    }
  }

  @Test
  void aNodeServesOnlyItsOwnPods() throws Exception {
    String log = "/containerLogs/default/web/c";
    assertThat(proxy("other", log).statusCode()).isEqualTo(200);
    assertThat(proxy("other", "/pods").body()).contains("web");

    assertThat(proxy("hollow-0", log).statusCode()).isEqualTo(404);
    assertThat(proxy("hollow-0", "/pods").body()).contains("PodList").doesNotContain("web");
    assertThat(proxy("hollow-0", log, KubeletHost.NODE_HEADER, "other").statusCode())
        .isEqualTo(404);
  }

  @Test
  void aNodeRunsCommandsOnlyInItsOwnPods() throws Exception {
    try (KubeletClient admin = KubeletClient.anonymous(cluster.port())) {
      assertThatThrownBy(() -> admin.exec("/api/v1/nodes/hollow-0/proxy/exec/default/web/c", ""))
          .cause()
          .isInstanceOfSatisfying(
              WebSocketHandshakeException.class,
              failure -> assertThat(failure.getResponse().statusCode()).isEqualTo(404));
    }
  }
}
