package io.binnacle.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DebugPagesTest {
  private final SharedStore store = new SharedStore();
  @TempDir private Path scratch;

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void servesStatuszAsTextAndAsTheTypesThatAClientNames() throws Exception {
    try (MemberServer server = new MemberServer("a", store, scratch).ready()) {
      assertThat(server.getAs("/statusz", "*/*").text())
          .startsWith("\napiserver statusz\nWarning: ")
          .contains("Emulation version: 1.37");

      String type = "application/json;g=config.k8s.io;as=Statusz;v=";
      MemberServer.Answer beta = server.getAs("/statusz", type + "v1beta1");
      assertThat(beta.body().text("apiVersion")).contains("config.k8s.io/v1beta1");
      assertThat(beta.body().texts("paths"))
          .containsExactly(
              "/flagz", "/healthz", "/livez", "/metrics", "/readyz", "/statusz", "/version");
      assertThat(beta.header("Warning")).isEmpty();

      assertThat(server.getAs("/statusz", type + "v1alpha1").header("Warning"))
          .contains("deprecated");
      assertThat(server.getAs("/statusz", type + "v2,*/*").text()).contains("apiserver statusz");
      assertThat(server.getAs("/statusz", "application/json").code()).isEqualTo(406);
      assertThat(
              server.getAs("/flagz", "application/yaml;g=config.k8s.io;as=Flagz;v=v1beta1").text())
          .contains("kind: Flagz");
    }
  }
}
