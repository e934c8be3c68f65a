package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Helm and kubectl use the pods of a new `dev` cluster, as `docs/guides/hollow-nodes.md`
/// describes.
@Tag(Tier.FULL)
@Tag(Suite.CLIENTS)
class HollowPodsIT {
  private static final String WAIT = "--timeout=2m";

  @TempDir static Path folder;
  private static Served server;
  private static Kubectl kubectl;

  @BeforeAll
  static void start() throws Exception {
    server =
        Arrangement.alone("raft-mapdb")
            .start(folder, "--controllers=*", "--scheduler=true", "--nodes=1");
    kubectl = new Kubectl(GoProgram.KUBECTL.path(), server, folder, "default");
    kubectl.ok("wait", "--for=create", "serviceaccount/default", WAIT);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void theStarterChartOfHelmInstallsAndPassesItsTest() throws Exception {
    aStarterChartWorks(GoProgram.HELM, "four");
  }

  @Test
  @Tag(Tier.LONG)
  void theStarterChartOfHelm3InstallsAndPassesItsTest() throws Exception {
    aStarterChartWorks(GoProgram.HELM_3, "three");
  }

  private static void aStarterChartWorks(GoProgram helm, String name) throws Exception {
    helm(helm, "create", name);
    helm(helm, "install", name, "./" + name, "--wait", WAIT);
    assertThat(kubectl.ok("get", "deployment", name, "-o=jsonpath={.status.readyReplicas}"))
        .isEqualTo("1");
    assertThat(helm(helm, "test", name, "--logs", WAIT).lines())
        .anyMatch(line -> line.matches("TEST SUITE:\\s+" + name + "-test-connection"))
        .anyMatch(line -> line.matches("Phase:\\s+Succeeded"))
        .anyMatch(line -> line.contains("simulated by a hollow node"));
  }

  @Test
  void kubectlRunEndsWithItsCommand() throws Exception {
    assertThat(run("echo", "", "echo", "hi").out()).isEqualTo("hi\n");
    ProcessResult shell = run("shell", "echo typed; exit 7\n", "sh");
    assertThat(shell.out()).endsWith("typed\n");
    assertThat(shell.status()).isEqualTo(7);
  }

  @Test
  void kubectlDebugPrintsTheOutputOfItsCommand() throws Exception {
    kubectl.ok("run", "target", "--image=nginx");
    kubectl.ok("wait", "pod/target", "--for=condition=Ready", WAIT);
    assertThat(
            kubectl.okWith(
                "", "debug", "target", "-i", "-q", "--image=busybox", "--", "echo", "hi"))
        .isEqualTo("hi\n");
  }

  private static ProcessResult run(String name, String input, String... command) throws Exception {
    List<String> arguments =
        new ArrayList<>(
            List.of("run", name, "--rm", "-i", "-q", "--restart=Never", "--image=busybox", "--"));
    arguments.addAll(List.of(command));
    return kubectl.run(input, arguments.toArray(String[]::new));
  }

  @Test
  void aJobFailsWithTheExitCodeOfItsCommand() throws Exception {
    kubectl.okWith(
        """
        apiVersion: batch/v1
        kind: Job
        metadata: {name: failing}
        spec:
          podFailurePolicy:
            rules: [{action: FailJob, onExitCodes: {operator: In, values: [42]}}]
          template:
            spec:
              restartPolicy: Never
              containers: [{name: main, image: busybox, command: [sh, -c, exit 42]}]
        """,
        "apply",
        "-f-");
    kubectl.ok("wait", "job/failing", "--for=condition=Failed", WAIT);
    assertThat(kubectl.ok("get", "job/failing", "-o=jsonpath={.status.conditions[*].message}"))
        .contains("failed with exit code 42");
  }

  @Test
  void aPodWaitsForItsSecretAndThenShowsIt() throws Exception {
    kubectl.okWith(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: db}
        spec:
          containers: [{name: main, image: db, envFrom: [{secretRef: {name: db}}]}]
        """,
        "apply",
        "-f-");
    String reason = "{.status.containerStatuses[0].state.waiting.reason}";
    kubectl.ok("wait", "pod/db", "--for=jsonpath=" + reason + "=CreateContainerConfigError", WAIT);
    kubectl.ok("create", "secret", "generic", "db", "--from-literal=PASSWORD=swordfish");
    kubectl.ok("wait", "pod/db", "--for=condition=Ready", WAIT);
    String shellOfK9s = "command -v bash >/dev/null && exec bash || exec sh";
    assertThat(kubectl.okWith("env\n", "exec", "-i", "db", "--", "sh", "-c", shellOfK9s).lines())
        .contains("PASSWORD=swordfish");
  }

  private static String helm(GoProgram helm, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(helm.path().toString()));
    command.addAll(List.of(arguments));
    Map<String, String> environment =
        Map.of("KUBECONFIG", server.kubeconfig().toString(), "HOME", folder.toString());
    ProcessResult ended = ProcessResult.of(command, folder, environment, "", Duration.ofMinutes(3));
    assertThat(ended.status())
        .as("helm %s: %s", String.join(" ", arguments), ended.err() + ended.out())
        .isZero();
    return ended.out();
  }
}
