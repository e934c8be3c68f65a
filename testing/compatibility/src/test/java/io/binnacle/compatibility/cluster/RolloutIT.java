package io.binnacle.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.compatibility.cluster.ServerClient.Answer;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The server that runs the controllers is killed in the middle of a rollout.
@Tag(Tier.LONG)
@Tag(Suite.FAULTS)
class RolloutIT {
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final int REPLICAS = 12;

  /// A quarter more than the replicas, which is the default of `maxSurge`.
  private static final int MAX_PODS = 15;

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Pattern POD = Pattern.compile("\"generateName\":\"web-");
  private static final Pattern DELETED = Pattern.compile("\"deletionTimestamp\":");

  @Test
  void anotherServerFinishesTheRollout(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    try (Cluster cluster =
        Cluster.of(3, directory, "--controllers", "*", "--scheduler", "--nodes", "2")) {
      Server acting = cluster.leader();
      ServerClient client =
          cluster.servers().stream()
              .filter(server -> server != acting)
              .findFirst()
              .orElseThrow()
              .client();
      assertThat(client.send("POST", DEPLOYMENTS, deployment(1)).ok()).isTrue();
      eventually("it is available", () -> hasStatus(client, "\"availableReplicas\":" + REPLICAS));

      assertThat(client.send("PUT", DEPLOYMENTS + "/web", deployment(2)).ok()).isTrue();
      eventually("the rollout has begun", () -> hasStatus(client, "\"updatedReplicas\":"));
      acting.kill();
      eventually(
          "the rollout is finished",
          () -> {
            Answer pods = client.send("GET", PODS, "");
            if (pods.ok()) {
              assertThat(count(POD, pods.body()) - count(DELETED, pods.body()))
                  .as("pods that are not being deleted")
                  .isLessThanOrEqualTo(MAX_PODS);
            }
            return hasStatus(client, "\"updatedReplicas\":" + REPLICAS)
                && hasStatus(client, "\"availableReplicas\":" + REPLICAS)
                && hasStatus(client, "\"replicas\":" + REPLICAS + ",");
          });
    }
  }

  private static String deployment(int version) {
    return """
    {"metadata":{"name":"web"},"spec":{"replicas":%d,"selector":{"matchLabels":{"app":"web"}},\
    "template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"name":"main",\
    "image":"example.org/web:%d"}]}}}}\
    """
        .formatted(REPLICAS, version);
  }

  private static boolean hasStatus(ServerClient client, String text) {
    Answer found = client.send("GET", DEPLOYMENTS + "/web", "");
    int status = found.body().lastIndexOf("\"status\":{");
    return found.ok() && status >= 0 && found.body().substring(status).contains(text);
  }

  private static long count(Pattern pattern, String text) {
    return pattern.matcher(text).results().count();
  }

  private static void eventually(String what, BooleanSupplier condition)
      throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime() - deadline).as(what).isNegative();
      Thread.sleep(20);
    }
  }
}
