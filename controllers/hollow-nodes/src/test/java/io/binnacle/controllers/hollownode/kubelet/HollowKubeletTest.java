package io.binnacle.controllers.hollownode.kubelet;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.hollownode.tls.ClientCertificates;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.Pki;
import io.binnacle.views.core.v1.Pod;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HollowKubeletTest {
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");

  @TempDir static Path directory;
  private static TestCluster cluster;
  private static KubeletClient kubelet;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, Map.of("hollow-nodes", TestCluster.parse("{count: 2}")));
    eventually("the nodes exist", () -> cluster.list(NODES).size() == 2);
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata:
              name: web
              annotations:
                binnacle.io/logs: "one\\ntwo\\nthree"
                binnacle.io/memory-usage: 64Mi
            spec:
              nodeName: hollow-0
              containers:
              - {name: main, image: nginx, env: [{name: COLOR, value: deep blue}]}
            """);
    eventually("the pod runs", () -> Pods.isReady(Pod.of(cluster.get(Pod.TYPE.resource(), "web"))));
    kubelet = KubeletClient.of(port("hollow-0"), directory.resolve("pki"));
  }

  @AfterAll
  static void stop() {
    kubelet.close();
    cluster.close();
  }

  private static GroupVersionResource rbac(String resource) {
    return new GroupVersionResource("rbac.authorization.k8s.io", "v1", resource);
  }

  private static int port(String node) {
    return cluster
        .get(NODES, node)
        .integer("status", "daemonEndpoints", "kubeletEndpoint", "Port")
        .orElse(0L)
        .intValue();
  }

  @ParameterizedTest
  @CsvSource({
    "'', 200, 'one|two|three|'",
    "tailLines=1, 200, 'three|'",
    "limitBytes=5, 200, 'one|t'",
    "sinceSeconds=999999999999999999, 200, 'one|two|three|'",
    "stream=Stderr, 200, ''",
    "previous=true, 400, 'previous terminated container \"main\" in pod \"web\" not found'"
  })
  void servesLogs(String query, int status, String body) throws Exception {
    HttpResponse<String> response = kubelet.get("/containerLogs/default/web/main?" + query);
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body().replace('\n', '|')).isEqualTo(body);
  }

  @Test
  void reportsMissingPodsAndContainers() throws Exception {
    assertThat(kubelet.get("/containerLogs/default/none/main").body())
        .isEqualTo("pod \"none\" does not exist");
    assertThat(kubelet.get("/containerLogs/default/web/none").body())
        .isEqualTo("container \"none\" not found in pod \"web\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "command=echo&command=a%20b # '' # '1:a b|3:{\"metadata\":{},\"status\":\"Success\"}'",
        "command=cat # 'in|put' # '1:in|1:put3:{\"metadata\":{},\"status\":\"Success\"}'",
        "command=printenv&command=COLOR # '' # '1:deep"
            + " blue|3:{\"metadata\":{},\"status\":\"Success\"}'",
      })
  void runsCommands(String command, String input, String transcript) throws Exception {
    assertThat(
            kubelet.exec(
                "/exec/default/web/main?input=1&output=1&error=1&" + command,
                input.replace('|', '\n')))
        .isEqualTo(transcript.replace('|', '\n'));
  }

  @Test
  void reportsHowACommandFailed() throws Exception {
    assertThat(
            kubelet.exec(
                "/exec/default/web/main?output=1&error=1&command=sh&command=-c&command=exit%203",
                ""))
        .contains("\"reason\":\"NonZeroExitCode\"")
        .contains("{\"reason\":\"ExitCode\",\"message\":\"3\"}");
  }

  @Test
  void aForwardedPortReportsThatThePodIsSimulated() throws Exception {
    assertThat(kubelet.forward("/portForward/default/web?port=80", "GET / HTTP/1.1\r\n\r\n"))
        .startsWith("0:P\0" + "1:P\0" + "0:HTTP/1.1 200 OK")
        .contains("Pod default/web is simulated");
    assertThat(kubelet.get("/portForward/default/web").body()).contains("only over WebSocket");
    assertThat(kubelet.get("/portForward/default/none").statusCode()).isEqualTo(404);
  }

  @Test
  void measuresThePodsOfItsNode() throws Exception {
    assertThat(kubelet.get("/metrics/resource").body())
        .contains(
            "container_memory_working_set_bytes{container=\"main\",namespace=\"default\",pod=\"web\"}"
                + " 67108864 ")
        .contains("\nnode_cpu_usage_seconds_total ");
    assertThat(kubelet.get("/metrics").body()).contains("kubelet_node_name{node=\"hollow-0\"} 1");
    assertThat(kubelet.get("/metrics/cadvisor").body())
        .containsPattern("container_memory_rss\\{container=\"main\",.*pod=\"web\"} 67108864 ")
        .contains("\nmachine_cpu_cores 32");
    assertThat(kubelet.get("/stats/summary").body())
        .contains("\"nodeName\":\"hollow-0\"")
        .contains("\"workingSetBytes\":67108864");
    try (KubeletClient other = KubeletClient.of(port("hollow-1"), directory.resolve("pki"))) {
      assertThat(other.get("/metrics/resource").body()).doesNotContain("pod=\"web\"");
    }
  }

  @Test
  void aRightOnOneNodeIsNoneOnOthersAtItsPort() throws Exception {
    cluster.create(
        rbac("clusterroles"),
        """
            metadata: {name: one-node}
            rules:
            - {apiGroups: [''], resources: [nodes/proxy], resourceNames: [hollow-1], verbs: [get]}
            """);
    cluster.create(
        rbac("clusterrolebindings"),
        """
            metadata: {name: one-node}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: one-node}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: jane}]
            """);
    ClientCertificates.write(directory.resolve("pki"), directory.resolve("jane"), "CN=jane");
    try (KubeletClient jane = KubeletClient.of(port("hollow-1"), directory.resolve("jane"))) {
      eventually("she may see the pods", () -> jane.get("/pods").statusCode() == 200);
      assertThat(jane.get("/containerLogs/default/web/main").statusCode()).isEqualTo(403);
      cluster.create(NODES, "metadata: {name: a, annotations: {binnacle.io/hollow: 'true'}}");
      eventually("the port has another node", () -> port("a") == port("hollow-1"));
      eventually("she may not see its pods", () -> jane.get("/pods").statusCode() == 403);
    }
    cluster.delete(NODES, "a", "");
  }

  @Test
  void knowsItsClients() throws Exception {
    assertThat(kubelet.get("/healthz").body()).isEqualTo("ok");
    try (KubeletClient stranger = KubeletClient.anonymous(port("hollow-0"))) {
      HttpResponse<String> response = stranger.get("/pods");
      assertThat(response.statusCode()).isEqualTo(401);
      assertThat(response.body()).isEqualTo("Unauthorized");
    }
  }

  @Test
  void aCaThatIsOnlyInTheConfigMapIsNotTrusted() throws Exception {
    Path foreign = Files.createDirectory(directory.resolve("foreign"));
    Pki.open(foreign, List.of(), Clock.systemUTC());
    ClientCertificates.write(foreign, directory.resolve("eve"), "O=system:masters,CN=eve");
    String bundle =
        Files.readString(foreign.resolve("ca.crt"))
            + Files.readString(directory.resolve("pki/ca.crt"));
    cluster
        .client()
        .patch(
            GroupVersionResource.core("configmaps"),
            new ObjectKey("kube-system", "extension-apiserver-authentication"),
            "",
            Patch.merge(ObjectValue.empty().withAt(Value.of(bundle), "data", "client-ca-file")));

    try (KubeletClient eve = KubeletClient.of(port("hollow-0"), directory.resolve("eve"))) {
      assertThat(eve.get("/containerLogs/default/web/main").statusCode()).isEqualTo(401);
    }
  }
}
