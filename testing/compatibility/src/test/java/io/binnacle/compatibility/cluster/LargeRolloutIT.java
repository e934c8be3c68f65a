package io.binnacle.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.compatibility.cluster.ServerClient.Answer;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// A tenth of Kubernetes' largest cluster on three servers, whose leader is killed halfway.
@Tag(Tier.LONG)
@Tag(Suite.FAULTS)
class LargeRolloutIT {
  private static final int NODES = 500;
  private static final int DEPLOYMENTS = 500;
  private static final int REPLICAS = 30;
  private static final int NAMESPACES = 5;
  private static final int CONFLICT = 409;
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final Pattern POD = Pattern.compile("\"generateName\":\"(d\\d+)-");
  private static final Pattern READY = Pattern.compile("\"readyReplicas\":" + REPLICAS + "\\b");
  private static final Pattern REMAINING = Pattern.compile("\"remainingItemCount\":(\\d+)");

  @Test
  void everyDeploymentEndsWithExactlyItsReplicas(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    try (Cluster cluster =
        Cluster.large(3, directory, "--controllers", "*", "--scheduler", "--nodes", "" + NODES)) {
      Server acting = cluster.leader();
      ServerClient client =
          cluster.servers().stream()
              .filter(server -> server != acting)
              .findFirst()
              .orElseThrow()
              .client();
      for (int i = 0; i < NAMESPACES; i++) {
        create(client, "/api/v1/namespaces", "{\"metadata\":{\"name\":\"n%d\"}}".formatted(i));
      }
      for (int i = 0; i < DEPLOYMENTS; i++) {
        create(client, deployments(i % NAMESPACES), deployment(i));
      }

      Polling.eventually(TIMEOUT, () -> podCount(client) >= DEPLOYMENTS * REPLICAS / 2);
      acting.kill();
      assertThat(podCount(client)).as("pods at the kill").isLessThan(DEPLOYMENTS * REPLICAS);

      for (int i = 0; i < DEPLOYMENTS; i++) {
        String path = deployments(i % NAMESPACES) + "/d" + i;
        Polling.eventually(
            TIMEOUT, () -> READY.matcher(client.send("GET", path, "").body()).find());
      }
      Map<String, Integer> pods = new HashMap<>();
      for (int i = 0; i < NAMESPACES; i++) {
        POD.matcher(read(client, "/api/v1/namespaces/n" + i + "/pods"))
            .results()
            .forEach(pod -> pods.merge(pod.group(1), 1, Integer::sum));
      }
      assertThat(pods)
          .hasSize(DEPLOYMENTS)
          .allSatisfy((name, count) -> assertThat(count).as(name).isEqualTo(REPLICAS));
    }
  }

  private static String deployments(int namespace) {
    return "/apis/apps/v1/namespaces/n" + namespace + "/deployments";
  }

  private static String deployment(int number) {
    return """
    {"metadata":{"name":"d%1$d"},"spec":{"replicas":%2$d,"selector":{"matchLabels":{"app":"d%1$d"}},\
    "template":{"metadata":{"labels":{"app":"d%1$d"}},"spec":{"containers":[{"name":"main",\
    "image":"example.org/web:1"}]}}}}\
    """
        .formatted(number, REPLICAS);
  }

  /// Retries, since a busy cluster may leave the outcome of a request unknown.
  private static void create(ServerClient client, String path, String object) throws Exception {
    Polling.eventually(
        TIMEOUT,
        () -> {
          Answer answer = client.send("POST", path, object);
          return answer.ok() || answer.status() == CONFLICT;
        });
  }

  private static String read(ServerClient client, String path) throws Exception {
    AtomicReference<String> body = new AtomicReference<>("");
    Polling.eventually(
        TIMEOUT,
        () -> {
          Answer answer = client.send("GET", path, "");
          body.set(answer.body());
          return answer.ok();
        });
    return Objects.requireNonNull(body.get());
  }

  private static int podCount(ServerClient client) throws Exception {
    Matcher remaining = REMAINING.matcher(read(client, "/api/v1/pods?limit=1"));
    return remaining.find() ? Integer.parseInt(remaining.group(1)) + 1 : 0;
  }
}
