package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.engine.EngineClient.Answer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What happens to the node ports and addresses of a Service when its type or mode changes.
class ServiceTypeChangeTest {
  private static final String SERVICES = "/api/v1/namespaces/default/services";

  private final EngineFixture engine = new EngineFixture();

  ServiceTypeChangeTest() throws Exception {}

  @AfterEach
  void stop() {
    engine.close();
  }

  private Answer create(String spec) {
    String service =
        "{'metadata':{'name':'s'},'spec':{" + spec + ",'ports':[{'port':80,'nodePort':30061}]}}";
    return engine.send("POST " + SERVICES, service.replace('\'', '"'));
  }

  private Answer patch(String spec) {
    return engine.patch(SERVICES + "/s", ("{'spec':{" + spec + "}}").replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'type':'LoadBalancer' | 'allocateLoadBalancerNodePorts':false | 30061
          'type':'NodePort' | 'type':'LoadBalancer','allocateLoadBalancerNodePorts':false,'ports':[{'port':80,'nodePort':30062}] | 30062
          'type':'LoadBalancer' | 'allocateLoadBalancerNodePorts':false,'ports':[{'port':80}] | 0
          'type':'LoadBalancer','allocateLoadBalancerNodePorts':false | 'type':'ClusterIP' | 0
          'type':'LoadBalancer','allocateLoadBalancerNodePorts':false | 'type':'ExternalName','externalName':'example.com' | 0
          """)
  void nodePortsStayAsLongAsTheTypeAllowsThem(String before, String change, long expected) {
    assertThat(create(before).code()).isEqualTo(201);

    Answer changed = patch(change);

    assertThat(changed.code()).as("%s", changed.body()).isEqualTo(200);
    assertThat(changed.body().objects("spec", "ports").getFirst().integer("nodePort").orElse(0L))
        .isEqualTo(expected);
  }

  @Test
  void aNewNodePortIsRejectedInsteadOfDropped() {
    create("'type':'NodePort'");

    assertThat(patch("'type':'ClusterIP','ports':[{'port':80,'nodePort':30062}]").text("message"))
        .contains("may not be used when `type` is 'ClusterIP'");
  }

  @Test
  void anEmptyFamilyPolicyIsRejected() {
    assertThat(create("'type':'NodePort','ipFamilyPolicy':''").text("message"))
        .contains("spec.ipFamilyPolicy: Unsupported value: \"\"");
  }

  @Test
  void theAddressOfAServiceHasAFieldManager() {
    String address = create("'type':'NodePort'").text("spec", "clusterIP");

    assertThat(
            engine
                .send("GET /apis/networking.k8s.io/v1/ipaddresses/" + address)
                .body()
                .objects("metadata", "managedFields"))
        .singleElement()
        .satisfies(entry -> assertThat(entry.text("manager")).contains("kube-apiserver"));
  }
}
