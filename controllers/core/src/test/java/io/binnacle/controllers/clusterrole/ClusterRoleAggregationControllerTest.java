package io.binnacle.controllers.clusterrole;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterRoleAggregationControllerTest {
  private static final GroupVersionResource ROLES =
      new GroupVersionResource("rbac.authorization.k8s.io", "v1", "clusterroles");

  @TempDir private Path directory;

  private static void create(TestCluster cluster, String name, String resource) {
    cluster.create(
        ROLES,
        """
            metadata: {name: %s, labels: {part-of: monitoring}}
            rules: [{apiGroups: [""], resources: [%s], verbs: [get]}]
            """
            .formatted(name, resource));
  }

  private static List<String> resources(TestCluster cluster, String role) {
    return cluster.get(ROLES, role).objects("rules").stream()
        .flatMap(rule -> rule.texts("resources").stream())
        .toList();
  }

  @Test
  void combinesTheRulesOfSelectedRoles() throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "clusterrole-aggregation-controller")) {
      create(cluster, "part-b", "pods");
      create(cluster, "part-a", "services");
      create(cluster, "part-c", "pods");
      cluster.create(
          ROLES,
          """
              metadata: {name: monitoring, labels: {part-of: monitoring}}
              aggregationRule: {clusterRoleSelectors: [{matchLabels: {part-of: monitoring}}]}
              """);
      cluster.create(
          ROLES,
          """
              metadata: {name: own}
              aggregationRule: {clusterRoleSelectors: [{matchLabels: {part-of: own}}]}
              rules: [{apiGroups: [""], resources: [nodes], verbs: [get]}]
              """);
      assertThat(resources(cluster, "own"))
          .as("while nothing is selected")
          .containsExactly("nodes");
      cluster.patch(ROLES, "part-c", "", "metadata: {labels: {part-of: own}}");
      assertThat(resources(cluster, "own")).containsExactly("pods");
      cluster.delete(ROLES, "part-c", "");
      assertThat(resources(cluster, "own")).isEmpty();
      eventually(
          "each rule is there once, in the order of the roles",
          () -> resources(cluster, "monitoring").equals(List.of("services", "pods")));

      cluster.patch(ROLES, "part-a", "", "metadata: {labels: {part-of: null}}");
      eventually(
          "a role that is no longer selected gives none",
          () -> resources(cluster, "monitoring").equals(List.of("pods")));
      eventually("the standard roles have rules", () -> !resources(cluster, "view").isEmpty());
    }
  }
}
