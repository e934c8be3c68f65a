package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.testing.Tier;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Local programs and the kubeconfigs of ServiceAccounts.
@Tag(Tier.FULL)
class LocalProgramIT {
  @Test
  void aProgramOutlastsAnAdvanceAndStopsWithItsControlPlane() {
    LocalProgram program;
    try (ControlPlane plane = ControlPlane.start("--default-controllers")) {
      plane.apply(
          "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: c, image: i}]}}");
      program = plane.run("pod/web", List.of("sleep", "600")).awaitReady();
      plane.advance(Duration.ofHours(2));
      plane.awaitQuiescence();
      try (KubernetesClient client = clientOf(plane.kubeconfig())) {
        assertThat(client.pods().withName("web").get().getStatus().getContainerStatuses())
            .singleElement()
            .satisfies(
                status -> assertThat(status.getContainerID()).startsWith("local://"),
                status -> assertThat(status.getRestartCount()).isZero());
      }
      assertThat(plane.report()).contains("pod web is ready").doesNotContain("local-processes");
    }
    assertThat(program.awaitExit()).isEqualTo(143);
  }

  @Test
  void theAnalysisOfAProgramCoversOnlyItsServiceAccount(@TempDir Path directory)
      throws IOException {
    try (ControlPlane plane = ControlPlane.start("--default-controllers")) {
      plane.apply(
          "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: c, image: i}]}}");
      Path stop = directory.resolve("stop");
      List<String> command =
          List.of("sh", "-c", "until [ -e \"$0\" ]; do sleep 0.1; done", stop.toString());
      LocalProgram program = plane.run("pod/web", command, "--analyze=fail").awaitReady();
      try (KubernetesClient admin = clientOf(plane.kubeconfig());
          KubernetesClient own = clientOf(plane.serviceAccountKubeconfig("default", "default"))) {
        admin.endpoints().inform().close();
        assertThatThrownBy(() -> own.secrets().list()).hasMessageContaining("forbidden");
      }
      Files.createFile(stop);

      assertThat(program.awaitExit()).isOne();
      assertThat(plane.report())
          .contains("the analysis found 1 problem", "resources: [\"secrets\"]");
    }
  }

  @Test
  void aServiceAccountKubeconfigHasOnlyItsPermissions() {
    try (ControlPlane plane = ControlPlane.start()) {
      assertThatThrownBy(() -> plane.serviceAccountKubeconfig("kube-public", "web"))
          .hasMessageContaining("not found");
      plane.apply(
          "{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: kube-public}}");
      try (KubernetesClient client =
          clientOf(plane.serviceAccountKubeconfig("kube-public", "web"))) {
        plane.advance(Duration.ofDays(400));
        assertThatThrownBy(() -> client.secrets().list())
            .hasMessageContainingAll(
                "system:serviceaccount:kube-public:web", "in the namespace \"kube-public\"");
      }
    }
  }

  private static KubernetesClient clientOf(String kubeconfig) {
    return new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(kubeconfig)).build();
  }
}
