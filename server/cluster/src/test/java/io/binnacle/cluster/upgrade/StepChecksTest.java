package io.binnacle.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cluster.release.ServerVersions.Server;
import io.binnacle.cluster.upgrade.PreflightSurvey.Answer;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepChecksTest {
  private static VersionStep from136(String to, String... ignoredServers) {
    return new VersionStep(
        KubernetesRelease.of("1.36"),
        KubernetesRelease.of(to),
        Set.of(ignoredServers),
        /* ignoresKubeletSkew= */ false);
  }

  private static Answer answer(String version, String state) {
    Server server =
        new Server(
            "b",
            Optional.of(version).filter(known -> !known.equals("-")),
            !state.equals("down"),
            ObjectValue.empty(),
            Map.of());
    RestartPreflight readiness =
        new RestartPreflight(
            Optional.of("--feature-gates: unknown gate").filter(_ -> state.equals("misfit")),
            Map.of());
    boolean isReady = List.of("ready", "misfit").contains(state);
    return new Answer(
        server,
        isReady || state.equals("lacks-target"),
        Optional.of(readiness).filter(_ -> isReady),
        Optional.of("0.3.0").filter(_ -> state.equals("older")));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # to, server's version, its state, is ignored, check, blocks
          1.37, 1.36, ready,        false, '',             false
          1.35, 1.35, ready,        false, '',             false
          1.37, 1.35, lacks-target, false, server-version, true
          1.37, 1.35, lacks-target, true,  server-version, true
          1.35, 1.37, lacks-target, false, server-version, true
          1.37, 1.36, lacks-target, false, server-release, true
          1.37, -,    older,        true,  server-release, true
          1.37, -,    silent,       true,  server-silent,  true
          1.37, 1.36, misfit,       false, server-flags,   true
          1.37, 1.36, misfit,       true,  server-flags,   false
          1.37, 1.36, down,         false, server-down,    true
          1.37, 1.35, down,         true,  server-down,    false
          1.35, 1.36, down,         false, server-down,    false
          1.35, 1.35, down,         false, server-down,    false
          1.35, 1.37, down,         false, server-down,    true
          1.35, -,    down,         false, server-down,    true
          """)
  void aServerMustServeTheVersionBeforeOrAfterTheStep(
      String to, String version, String state, boolean isIgnored, String check, boolean blocks) {
    List<PreflightFinding> concerns =
        ServerPreflightChecks.of(
            from136(to, isIgnored ? "b" : "c"), List.of(answer(version, state)));

    assertThat(concerns)
        .extracting(PreflightFinding::check, PreflightFinding::isBlocker)
        .isEqualTo(check.isEmpty() ? List.of() : List.of(tuple(check, blocks)));
  }

  private static ObjectValue node(String name, String kubelet) {
    return ObjectValue.empty()
        .withAt(Value.of(name), "metadata", "name")
        .withAt(Value.of(kubelet), "status", "nodeInfo", "kubeletVersion");
  }

  @Test
  void kubeletsMustBeAtMostThreeVersionsOlderAndNeverNewer() {
    List<ObjectValue> nodes =
        List.of(
            node("old", "v1.33.1+k3s1"),
            node("oldest-allowed", "v1.34.0"),
            node("current", "v1.36.3"),
            node("simulated", "fake"),
            node("hollow", "v1.36.3")
                .withAt(
                    Value.of("hollow://1.36.3"), "status", "nodeInfo", "containerRuntimeVersion")
                .withAt(
                    Value.of("true"), "metadata", "annotations", HollowNodes.HOLLOW_ANNOTATION));

    assertThat(KubeletSkew.of(from136("1.37"), nodes))
        .extracting(PreflightFinding::message)
        .containsExactly(
            "the kubelets of version 1.33 on old are more than three minor versions older than Kubernetes 1.37; upgrade them first");
    assertThat(KubeletSkew.of(from136("1.35"), nodes))
        .extracting(PreflightFinding::isBlocker, PreflightFinding::message)
        .containsExactly(
            tuple(
                true,
                "the kubelets of version 1.36 on current are newer than Kubernetes 1.35; downgrade them first"));
  }
}
