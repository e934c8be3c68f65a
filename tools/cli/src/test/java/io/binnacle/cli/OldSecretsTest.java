package io.binnacle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `dev` keeps hours of history, but serves old Secrets only for as long as Kubernetes does. After
/// a restart, the age of all earlier revisions is unknown.
@Tag(Tier.FULL)
class OldSecretsTest {
  private static final String OBJECTS = "/api/v1/namespaces/default/";
  private static final String[] FLAGS = {
    "--store=h2", "--controllers=-*", "--scheduler=false", "--nodes=0"
  };

  @TempDir private Path data;

  private static ApiResponse listAt(ApiClient admin, String resource, String revision)
      throws Exception {
    return admin.get(
        OBJECTS + resource + "?resourceVersionMatch=Exact&resourceVersion=" + revision);
  }

  @Test
  void onlyTheValuesOfSecretsExpire() throws Exception {
    ObjectValue object =
        ObjectValue.of("metadata", ObjectValue.of("name", Value.of("a")))
            .withAt(Value.of("b2xk"), "data", "k");
    String history = OBJECTS + "secrets/a?binnacleView=history";
    String chain =
        "/binnacle/ui/api/chain?resource=secrets&namespace=default&name=a&showSecrets=true";
    String withBoth;
    String withNone;
    try (ServerHere server = ServerHere.start(data, FLAGS)) {
      ApiClient admin = server.admin();
      admin.post(OBJECTS + "configmaps", object).object();
      // A chain has the values only of updates.
      admin.post(OBJECTS + "secrets", object.without("data")).object();
      withBoth =
          admin
              .send("PUT", OBJECTS + "secrets/a", "application/json", object.toJson())
              .object()
              .text("metadata", "resourceVersion")
              .orElseThrow();
      admin.delete(OBJECTS + "secrets/a").object();
      withNone =
          admin.get(OBJECTS + "secrets").object().text("metadata", "resourceVersion").orElseThrow();
      admin.delete(OBJECTS + "configmaps/a").object();
      assertThat(listAt(admin, "secrets", withBoth).text()).contains("b2xk");
      assertThat(admin.get(history + "&showSecrets=true").text()).contains("b2xk");
      assertThat(admin.get(chain).text()).contains("b2xk");
    }

    try (ServerHere server = ServerHere.start(data, FLAGS)) {
      ApiClient admin = server.admin();
      assertThat(listAt(admin, "secrets", withBoth).status()).isEqualTo(410);
      assertThat(admin.get(history + "&showSecrets=true").text()).doesNotContain("b2xk");
      assertThat(admin.get(chain).text()).contains("steps").doesNotContain("b2xk");
      assertThat(admin.get(history).status()).isEqualTo(200);
      assertThat(listAt(admin, "secrets", withNone).status()).isEqualTo(200);
      assertThat(listAt(admin, "configmaps", withBoth).text()).contains("b2xk");
    }
  }
}
