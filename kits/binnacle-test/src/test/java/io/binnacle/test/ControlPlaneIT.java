package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.FaultHandle;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.testing.Tier;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.FULL)
class ControlPlaneIT {
  private static ControlPlane controlPlane;

  @BeforeAll
  static void start() {
    controlPlane = ControlPlane.start();
  }

  @AfterAll
  static void stop() {
    controlPlane.close();
  }

  private static String get(String path) throws IOException {
    try (HttpReply reply = controlPlane.send(HttpCall.get(path))) {
      return new String(reply.body().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void objectsCanBeLoadedWithTheirCrdsInAnyOrder() throws Exception {
    controlPlane.load("manifests");
    assertThat(get("/apis/example.com/v1/namespaces/default/widgets/first"))
        .contains("\"size\":3", "\"ready\":true");
    assertThat(get("/api/v1/namespaces/team/configmaps/settings")).contains("\"a\":\"1\"");
    controlPlane.load("manifests/settings.json");
  }

  @Test
  void aManifestThatIsWrongIsNamed() {
    assertThatThrownBy(() -> controlPlane.load("no/such/folder"))
        .isInstanceOf(ControlPlaneException.class)
        .hasMessageContaining("no/such/folder")
        .hasMessageContaining("class path");
    assertThatThrownBy(() -> controlPlane.apply("{apiVersion: v1, kind: Pod, metadata: {name: a}}"))
        .hasMessageContaining("Pod \"a\"")
        .hasMessageContaining("spec.containers: Required value");
    assertThatThrownBy(
            () -> controlPlane.apply("{apiVersion: a.b/v1, kind: C, metadata: {name: a}}"))
        .hasMessageContaining("is its CRD among the manifests?");
    assertThatThrownBy(() -> controlPlane.apply("a: b"))
        .hasMessageContaining("not a Kubernetes object");
  }

  @Test
  void requestsFailByRuleButManifestsDoNot() throws Exception {
    String path = "/api/v1/namespaces/default/configmaps/refused";
    String object = "{apiVersion: v1, kind: ConfigMap, metadata: {name: refused}}";
    try (FaultHandle fault =
        controlPlane.when("*", "configmaps").named("refused").times(1).refuse(429)) {
      controlPlane.apply(object);
      assertThat(fault.matched()).isZero();
      assertThat(get(path)).contains("TooManyRequests");
      assertThat(get(path)).contains("\"kind\":\"ConfigMap\"");
      assertThat(fault.matched()).isEqualTo(1);
    }
    assertThat(controlPlane.history(path)).hasSize(1);
    assertThat(controlPlane.timeline()).contains(path);
  }

  @Test
  void rulesThatCannotMatchAreRejected() {
    assertThatThrownBy(() -> controlPlane.when("update", "pods").dropAfterEvents(1))
        .hasMessageContaining("must be watch");
    assertThatThrownBy(() -> controlPlane.when("update", "pods").refuse(200))
        .hasMessageContaining("from 400 to 599");
    assertThatThrownBy(() -> controlPlane.when("update", "pods").times(0).refuse(500))
        .hasMessageContaining("must be 1 or more");
  }

  @Test
  void theEnvironmentLeadsClientsToNoOtherCluster() {
    String property = "kubernetes.master";
    try (ControlPlane other = controlPlane.fork()) {
      System.setProperty(property, other.url().toString());
      try (KubernetesClient client =
          (KubernetesClient) ClientLibrary.FABRIC8.connect(controlPlane)) {
        assertThat(client.getMasterUrl().getPort()).isEqualTo(controlPlane.url().getPort());
        assertThat(client.namespaces().withName("default").get()).isNotNull();
      } finally {
        System.clearProperty(property);
      }
    }
  }

  @Test
  void timeIsInTheHandOfTheTest() {
    try (ControlPlane later = controlPlane.fork()) {
      Instant before = later.now();
      later.advance(Duration.ofHours(1));
      later.awaitQuiescence();
      assertThat(later.now()).isAfterOrEqualTo(before.plus(Duration.ofHours(1)));
      assertThat(controlPlane.now()).isBefore(later.now());
    }
  }

  @Test
  void aWrongFlagIsNamed() {
    assertThatThrownBy(() -> ControlPlane.start("--no-such-flag"))
        .isInstanceOf(ControlPlaneException.class)
        .hasMessageContaining("--no-such-flag");
  }
}
