package io.binnacle.controllers.scheduler.extender;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.PostOnlyClient;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.Extender;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.ClientTlsSettings;
import io.binnacle.spi.webhook.JsonClient;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpExtenderTest {
  private static final PodInfo POD = pod("");
  private static final List<NodeInfo> NODES = List.of(node("a"), node("b"));

  private final List<String> requests = new ArrayList<>();

  private static PodInfo pod(String spec) {
    return PodInfo.of(Pod.of(TestCluster.parse("{metadata: {uid: u}, spec: {" + spec + "}}")));
  }

  private static NodeInfo node(String name) {
    return NodeInfo.of(
        ParsedNode.of(Node.of(TestCluster.parse("metadata: {name: " + name + "}"))), List.of());
  }

  private HttpExtender extender(String fields, int status, String response) throws SpiException {
    return new HttpExtender(
        TestCluster.parse("{urlPrefix: 'http://e/x//', filterVerb: f, " + fields + "}"),
        _ ->
            (PostOnlyClient)
                (url, body, timeout) -> {
                  requests.add(url + " " + timeout.toSeconds() + " " + JsonWriter.text(body));
                  return new JsonClient.Response(status, Bytes.utf8(response));
                });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | {"NodeNames":["b"]}                                     | [b]
          true  | {"nodenames":["b","b"],"error":null}                    | [b]
          true  | {"NodeNames":null,"nodes":{"items":[{"metadata":{"name":"a"}}]}} | [a]
          false | {"NODES":{"Items":[{"Metadata":{"Name":"a"}}]}}         | [a]
          false | {"NodeNames":["b"]}                                     | []
          false | null                                                    | []
          """)
  void readsTheNodesThatPassed(boolean hasCache, String response, String passed) throws Exception {
    Extender extender = extender("nodeCacheCapable: " + hasCache, 200, response);
    assertThat(extender.filter(POD, NODES).nodes().stream().map(NodeInfo::name).toList())
        .hasToString(passed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | {"error":"no database"} | no database
          200 | ''                      | EOF
          200 | {"NodeNames":"a"}       | NodeNames must be an array
          200 | {"NodeNames":["c"]}     | claims a filtered node "c" which is not found
          307 | {}                      | failed f with extender at URL http://e/x/f, code 307
          """)
  void failsForAnUnusableResponse(int status, String response, String message) throws Exception {
    Extender extender = extender("nodeCacheCapable: true", status, response);
    assertThatThrownBy(() -> extender.filter(POD, NODES)).hasMessageContaining(message);
  }

  @Test
  void sendsTheFieldsOfUpstreamsTypes() throws Exception {
    String response =
        """
        {"failedNodes":{"a":"x","b":"x"},"failedAndUnresolvableNodes":{"b":"y"}}
        """;
    assertThat(extender("", 200, response).filter(POD, NODES).rejections())
        .isEqualTo(Map.of("a", Rejection.resolvable("x"), "b", Rejection.unresolvable("y")));
    Extender scoring =
        extender(
            "nodeCacheCapable: true, prioritizeVerb: p, weight: 3, httpTimeout: 9s",
            200,
            "[{\"host\":\"b\",\"score\":2}]");
    assertThat(scoring.prioritize(POD, NODES)).isEqualTo(Map.of("b", 60L));
    assertThat(String.join("\n", requests).replace(JsonWriter.text(POD.object().json()), "POD"))
        .isEqualTo(
            """
            http://e/x/f 5 {"Pod":POD,"Nodes":{"metadata":{},"items":[{"metadata":{"name":"a"}},\
            {"metadata":{"name":"b"}}]},"NodeNames":null}
            http://e/x/p 9 {"Pod":POD,"Nodes":null,"NodeNames":["a","b"]}\
            """);
  }

  @Test
  void isCalledOnlyForPodsWithAManagedResource() throws Exception {
    Extender extender = extender("managedResources: [{name: a.io/b}]", 200, "{}");
    PodInfo user = pod("initContainers: [{resources: {limits: {a.io/b: '0'}}}]");
    assertThat(extender.handles(Extender.Verb.FILTER, user)).isTrue();
    assertThat(extender.handles(Extender.Verb.BIND, user)).isFalse();
    assertThat(extender.handles(Extender.Verb.FILTER, POD)).isFalse();
  }

  @Test
  void enableHttpsWithoutACaSkipsVerificationAsUpstreamDoes() throws Exception {
    assertThat(ExtenderTls.of(TestCluster.parse("enableHTTPS: true")).insecure()).isTrue();
    assertThat(ExtenderTls.of(ObjectValue.empty())).isEqualTo(ClientTlsSettings.DEFAULT);
    assertThat(
            ExtenderTls.of(
                TestCluster.parse(
                    """
                    enableHTTPS: true
                    tlsConfig: {caData: YQ==, caFile: unread, certData: Yg==, keyData: Yw==,
                      serverName: d}
                    """)))
        .isEqualTo(new ClientTlsSettings("a", "b", "c", "d", /* insecure= */ false));
  }
}
