package io.binnacle.apis.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.Kinds;
import io.binnacle.apis.engine.EngineFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyMethodsTest {
  private static final String POD = "/api/v1/namespaces/ns/pods/p";

  @Test
  void onlyTheProxiesServeOptions() throws Exception {
    try (EngineFixture engine = new EngineFixture(Kinds.RECORDED.defaults())) {
      for (String object : List.of(POD, "/api/v1/namespaces/ns/services/p", "/api/v1/nodes/p")) {
        for (String method : List.of("DELETE", "GET", "OPTIONS", "PATCH", "POST", "PUT")) {
          assertThat(engine.send(method + " " + object + "/proxy").text("message"))
              .as("%s %s looks for the backend", method, object)
              .endsWith("\"p\" not found");
        }
        assertThat(engine.send("TRACE " + object + "/proxy").code()).isEqualTo(405);
      }
      for (String other : List.of("", "/status", "/log", "/exec", "/eviction")) {
        assertThat(engine.send("OPTIONS " + POD + other).code()).as(other).isEqualTo(405);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"1.34, 404", "1.35, 403"})
  void aGetOfExecNeedsThePermissionToCreateSinceKubernetes135(String version, int code)
      throws Exception {
    try (EngineFixture engine = new EngineFixture(KubernetesRelease.of(version).defaults())) {
      engine.connectRefusal = Optional.of("may only get");

      assertThat(engine.send("GET " + POD + "/exec").code()).isEqualTo(code);
    }
  }
}
