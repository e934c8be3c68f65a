package io.binnacle.controllers.garbagecollector;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The deletion of a Deployment with its ReplicaSet and pods, in the three ways that `kubectl
/// delete --cascade` knows.
class DeploymentDeletionTest {
  private static final GroupVersionResource DEPLOYMENTS =
      new GroupVersionResource("apps", "v1", "deployments");
  private static final GroupVersionResource REPLICA_SETS =
      new GroupVersionResource("apps", "v1", "replicasets");
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory,
            "deployment-controller",
            "replicaset-controller",
            "garbage-collector-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void createDeployment() {
    cluster.create(
        DEPLOYMENTS,
        """
            metadata: {name: web}
            spec:
              replicas: 3
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: main, image: none}]}
            """);
    eventually("its pods exist", () -> cluster.list(PODS).size() == 3);
  }

  private static boolean isAllGone() {
    return cluster.list(DEPLOYMENTS).isEmpty()
        && cluster.list(REPLICA_SETS).isEmpty()
        && cluster.list(PODS).isEmpty();
  }

  @Test
  void deletesAllInTheBackground() {
    createDeployment();
    cluster.delete(DEPLOYMENTS, "web", "propagationPolicy: Background");
    assertThat(cluster.find(DEPLOYMENTS, "web")).isEmpty();
    eventually("all is gone", DeploymentDeletionTest::isAllGone);
  }

  @Test
  void deletesTheDeploymentLastInTheForeground() {
    createDeployment();
    String pod = AnyObject.of(cluster.list(PODS).getFirst()).name();
    cluster.patch(PODS, pod, "", "metadata: {finalizers: [example.com/wait]}");
    cluster.delete(DEPLOYMENTS, "web", "propagationPolicy: Foreground");
    eventually("one pod is left", () -> cluster.list(PODS).size() == 1);
    cluster.remains(
        "its owners",
        () -> cluster.list(DEPLOYMENTS).size() == 1 && cluster.list(REPLICA_SETS).size() == 1);
    cluster.patch(PODS, pod, "", "metadata: {finalizers: null}");
    eventually("all is gone", DeploymentDeletionTest::isAllGone);
  }

  @Test
  void keepsWhatIsOrphaned() {
    createDeployment();
    List<String> pods = cluster.list(PODS).stream().map(each -> AnyObject.of(each).uid()).toList();
    cluster.delete(DEPLOYMENTS, "web", "propagationPolicy: Orphan");
    eventually("the Deployment is gone", () -> cluster.list(DEPLOYMENTS).isEmpty());
    ObjectValue replicaSet = cluster.list(REPLICA_SETS).getFirst();
    assertThat(OwnerRef.of(AnyObject.of(replicaSet))).isEmpty();
    cluster.remains(
        "the same pods",
        () ->
            cluster.list(PODS).stream()
                .map(each -> AnyObject.of(each).uid())
                .toList()
                .equals(pods));

    cluster.delete(REPLICA_SETS, AnyObject.of(replicaSet).name(), "");
    eventually("all is gone", DeploymentDeletionTest::isAllGone);
  }
}
