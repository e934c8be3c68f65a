package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.compatibility.RehearseComparisonIT.Comparison;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// `binnacle rehearse` with the real kubectl and Helm.
class RehearseIT {
  private static final String WEBHOOK =
      """
      kubectl apply -f - <<END
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: policy}
      webhooks:
        - name: policy.example.com
          clientConfig: {url: "https://127.0.0.1:$PORT"}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
          sideEffects: None
          admissionReviewVersions: [v1]
      END
      """;

  /// The role `view` has no Secrets.
  private static final String VIEWER =
      """
      kubectl create clusterrole more --verb=list "--resource=$(kubectl api-resources --verbs=watch -o name | grep -v ^secrets | paste -sd, -)"
      kubectl create clusterrolebinding viewer --clusterrole=more --user=viewer
      binnacle kubeconfig create --user viewer --data-dir data > viewer.kubeconfig
      """;

  private static final String CROWDED_NODE =
      """
      kubectl cordon hollow-0 node-a node-c
      kubectl create deployment crowd --image=app --replicas=20
      kubectl rollout status deployment/crowd
      kubectl uncordon hollow-0 node-a node-c
      """;

  @TempDir private Path folder;

  /// The sample is part of a cluster of [RehearseComparisonIT], with what happened there.
  @Test
  @Tag(Tier.FULL)
  @Tag(Suite.REHEARSE)
  void aDumpGivesWhatHappenedOnKubernetes() throws Exception {
    try (InputStream dump =
        new GZIPInputStream(
            Objects.requireNonNull(
                RehearseIT.class.getResourceAsStream("rehearse/dump.json.gz")))) {
      Files.copy(dump, folder.resolve("dump.json"));
    }
    ProgramShell shell = ProgramShell.in(folder);
    Comparison[] cases =
        StandInNodes.JSON.readValue(
            KubectlTest.resource("rehearse/cases.json"), Comparison[].class);
    assertThat(cases).isNotEmpty();
    for (Comparison each : cases) {
      int status = each.happened().verdict().equals("harmful") ? 1 : 0;
      String report =
          shell
              .with("CHANGE", each.command())
              .expect(
                  status, "binnacle rehearse --manifests dump.json -o json -- sh -ec \"$CHANGE\"");
      assertThat(RehearsalResult.ofReport(report, each.namespace()))
          .as(report)
          .isEqualTo(each.happened());
    }
  }

  private Background startShop() throws Exception {
    Files.writeString(folder.resolve("shop.yaml"), KubectlTest.resource("rehearse/shop.yaml"));
    Files.writeString(
        folder.resolve("audit.yaml"),
        "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata, users: [viewer]}]}");
    String command =
        "programs/binnacle dev --data-dir data --secure-port 0 --manifests shop.yaml --audit-policy-file audit.yaml --audit-log-path audit.log";
    return Background.start(
        List.of("sh", "-c", "exec " + command), folder, Map.of("BINNACLE_FAST_START", "false"));
  }

  private static void awaitShop(Background server, ProgramShell shell) throws Exception {
    server.awaitOutput("is ready");
    shell.expect(
        0,
        "for each in deployment/web deployment/checkout statefulset/db; do kubectl rollout status -n shop $each; done");
  }

  @Test
  @Tag(Tier.FULL)
  @Tag(Suite.REHEARSE)
  void nothingReachesTheSourceOrItsWebhooks() throws Exception {
    ProgramShell shell =
        ProgramShell.in(folder).with("KUBECONFIG", folder.resolve("data/admin.kubeconfig"));
    try (Background server = startShop();
        ServerSocket webhook = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      awaitShop(server, shell);
      shell.with("PORT", webhook.getLocalPort()).expect(0, WEBHOOK + VIEWER);

      String command =
          """
          if kubectl --kubeconfig data/admin.kubeconfig delete deployment web -n shop; then exit 1; fi
          kubectl rollout restart deployment/web -n shop
          kubectl rollout status deployment/web -n shop
          """;
      assertThat(
              shell
                  .with("CHANGE", command)
                  .expect(
                      3, "binnacle rehearse --kubeconfig viewer.kubeconfig -- sh -ec \"$CHANGE\""))
          .contains(
              "UNKNOWN    webhook policy.example.com",
              "restarted  Deployment shop/web 3/3 -> 3/3: 3 Pods replaced")
          .doesNotContain("secrets");

      assertThat(
              shell.expect(
                  0, "kubectl get deployment web -n shop -o 'jsonpath={.metadata.generation}'"))
          .isEqualTo("1");
      assertThat(Files.readAllLines(folder.resolve("audit.log")))
          .isNotEmpty()
          .allMatch(line -> line.matches(".*\"verb\":\"(get|list)\".*"));
      webhook.setSoTimeout(1);
      assertThatThrownBy(webhook::accept).isInstanceOf(SocketTimeoutException.class);
    }
  }

  @Test
  @Tag(Tier.LONG)
  @Tag(Suite.REHEARSE)
  void theGuideShowsWhatItsCommandsPrint() throws Exception {
    ProgramShell shell =
        ProgramShell.in(folder).with("KUBECONFIG", folder.resolve("data/admin.kubeconfig"));
    try (Background server = startShop()) {
      awaitShop(server, shell);
      shell.expect(
          0,
          "kubectl label nodes --all pool=shop; helm install app chart -n shop --wait; "
              + RehearseComparisonIT.DUMP
              + " > dump.yaml");

      List<MarkdownPage.CodeBlock> blocks =
          MarkdownPage.read(Checkout.resolve("docs/guides/rehearse.md")).blocks();
      for (int i = 0; i < blocks.size(); i++) {
        String command = blocks.get(i).text();
        if (!command.startsWith("binnacle ")) {
          continue;
        }
        Optional<String> shown =
            blocks.stream()
                .skip(i + 1L)
                .findFirst()
                .map(MarkdownPage.CodeBlock::text)
                .filter(text -> !text.startsWith("binnacle "));
        String printed = shell.expect(shown.isPresent() ? 1 : 0, command);
        shown.stream()
            .flatMap(String::lines)
            .filter(line -> !line.startsWith("copy "))
            .forEach(line -> assertThat(printed).contains(line.split(" ?\\.\\.\\.", -1)));
      }
      assertThat(folder.resolve("comment.md")).content().startsWith("### Rehearsal: harmless");

      // kubectl spreads these evictions over seconds, while the first ones wait for their budget.
      shell.expect(0, CROWDED_NODE);
      assertThat(shell.expect(1, "binnacle rehearse -- kubectl drain node-b"))
          .containsPattern("DOWN +Deployment default/crowd 20/20 -> 20/20 \\(lowest 0\\)");

      JsonNode nothing =
          StandInNodes.JSON.readTree(shell.expect(0, "binnacle rehearse -o json -- true"));
      assertThat(nothing.path("findings")).isEmpty();
      assertThat(
              shell.expect(
                  0,
                  "binnacle rehearse -- kubectl patch secret db -n shop -p 'stringData: {password: changed}'"))
          .contains("Secret shop/db: data.password")
          .doesNotContain("hunter2", "aHVudGVyMg");
      assertThat(
              shell.expect(
                  1, "binnacle rehearse -- kubectl wait --for=delete node/node-a --timeout=1h"))
          .contains("would wait forever");
    }
  }
}
