package io.binnacle.cli.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A control plane with all its controllers, whose time the test advances.
class ControlledTimeTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final String JOB_TEMPLATE =
      """
      {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "a", "image": "a"}]}}}
      """;

  private static EmbeddedControlPlane controlPlane;

  @BeforeAll
  static void start() throws Exception {
    controlPlane =
        ServiceLoader.load(ControlPlaneProvider.class)
            .findFirst()
            .orElseThrow()
            .start(List.of("--controllers=*", "--scheduler", "--nodes=1"));
    awaitQuiescence();
  }

  @AfterAll
  static void stop() {
    controlPlane.close();
  }

  private static void awaitQuiescence() throws InterruptedException {
    assertThat(controlPlane.awaitQuiescence(PATIENCE)).as(controlPlane::timeline).isTrue();
  }

  @Test
  void aCronJobStartsAtEachOfItsTimesAndNodesStayReady() throws Exception {
    create(
        "/apis/batch/v1/namespaces/default/cronjobs",
        """
        {"metadata": {"name": "often"}, "spec": {
          "schedule": "*/5 * * * *", "successfulJobsHistoryLimit": 10,
          "jobTemplate": {"spec": %s}}}
        """
            .formatted(JOB_TEMPLATE));
    Instant before = controlPlane.now();
    controlPlane.advance(Duration.ofMinutes(15));
    assertThat(controlPlane.now()).isAfterOrEqualTo(before.plus(Duration.ofMinutes(15)));
    awaitQuiescence();
    assertThat(get("/apis/batch/v1/namespaces/default/jobs"))
        .as(controlPlane::timeline)
        .containsPattern("(?s)(\"name\":\"often-.*){3}");
    assertThat(controlPlane.timeline()).doesNotContain("NodeNotReady");
  }

  @Test
  void aNamespaceIsGoneWhenTheControlPlaneIsQuiet() throws Exception {
    create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"short\"}}");
    create("/api/v1/namespaces/short/configmaps", "{\"metadata\": {\"name\": \"a\"}}");
    send("DELETE", "/api/v1/namespaces/short", "", 200);
    awaitQuiescence();
    send("GET", "/api/v1/namespaces/short", "", 404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kube-node-lease", "default/services/kubernetes"})
  void aSystemObjectThatWasDeletedComesBack(String name) throws Exception {
    String path = "/api/v1/namespaces/" + name;
    send("DELETE", path, "", 200);
    awaitQuiescence();
    controlPlane.advance(Duration.ofSeconds(10));
    awaitQuiescence();
    assertThat(get(path)).doesNotContain("deletionTimestamp");
  }

  @Test
  void aDeploymentIsDoneWhenTheControlPlaneIsQuiet() throws Exception {
    create(
        "/apis/apps/v1/namespaces/default/deployments",
        """
        {"metadata": {"name": "web"}, "spec": {"replicas": 3,
          "selector": {"matchLabels": {"app": "web"}}, "template": {
            "metadata": {"labels": {"app": "web"}},
            "spec": {"containers": [{"name": "a", "image": "a"}]}}}}
        """);
    awaitQuiescence();
    assertThat(get("/apis/apps/v1/namespaces/default/deployments/web"))
        .as(controlPlane::timeline)
        .contains("\"availableReplicas\":3");
  }

  @Test
  void tokensExpire() throws Exception {
    String answer =
        send(
            "POST",
            "/api/v1/namespaces/kube-system/serviceaccounts/default/token",
            "{\"spec\": {\"expirationSeconds\": 600}}",
            201);
    String token = answer.replaceFirst("(?s).*\"token\":\"([^\"]+)\".*", "$1");
    assertThat(statusFor(token)).isEqualTo(200);
    controlPlane.advance(Duration.ofMinutes(11));
    assertThat(statusFor(token)).isEqualTo(401);
    try (EmbeddedControlPlane fork = controlPlane.fork()) {
      assertThat(fork.now()).isAfter(Instant.now().plus(Duration.ofMinutes(10)));
    }
  }

  private static int statusFor(String token) throws Exception {
    try (HttpReply reply =
        controlPlane.send(
            new HttpCall(
                "GET",
                "/version",
                Map.of("Authorization", List.of("Bearer " + token)),
                ByteBuffer.allocate(0)))) {
      return reply.status();
    }
  }

  @Test
  void timeGoesForwardOnly() {
    assertThatThrownBy(() -> controlPlane.advance(Duration.ofSeconds(-1)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("between 0 and 200 years");
  }

  private static void create(String path, String body) throws Exception {
    send("POST", path, body, 201);
  }

  private static String get(String path) throws Exception {
    return send("GET", path, "", 200);
  }

  private static String send(String method, String path, String body, int status) throws Exception {
    try (HttpReply reply =
        controlPlane.send(
            new HttpCall(
                method,
                path,
                Map.of("Content-Type", List.of("application/json")),
                ByteBuffer.wrap(body.getBytes(StandardCharsets.UTF_8))))) {
      String text = new String(reply.body().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(reply.status()).as(text).isEqualTo(status);
      return text;
    }
  }
}
