package io.binnacle.plugintest;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the author of a plugin that fails finds in the log and in the metrics.
@Tag(Tier.FULL)
class PluginFailuresIT {
  private static final String SECRETS = "/api/v1/namespaces/default/secrets";
  private static final String WIDGETS = "/apis/example.com/v1/namespaces/default/widgets";

  private static final PrintStream STANDARD_ERROR = System.err;
  private static final ByteArrayOutputStream LOG = new ByteArrayOutputStream();

  @BeforeAll
  static void captureLog() {
    System.setErr(new PrintStream(LOG, true, StandardCharsets.UTF_8));
  }

  @AfterAll
  static void releaseLog() {
    System.setErr(STANDARD_ERROR);
  }

  @BeforeEach
  void clearLog() {
    LOG.reset();
  }

  private static String log() {
    return LOG.toString(StandardCharsets.UTF_8);
  }

  private static PluginTestServer start(String configuration) {
    return PluginTestServer.start(SamplePlugin.class, configuration);
  }

  @Test
  void repeatedFailuresAreCountedAndLoggedOnceAMinute() throws Exception {
    PluginTestServer server = start("enable-admission-plugins: [sample]");
    for (int i = 0; i < 3; i++) {
      assertThat(server.admin().create(SECRETS, "metadata: {name: bug}").status()).isEqualTo(500);
    }
    server.controlPlane().advance(Duration.ofMinutes(1));
    assertThat(server.admin().create(SECRETS, "metadata: {name: bug}").status()).isEqualTo(500);
    assertThatThrownBy(server::close)
        .hasMessageContaining(
            "{extension=\"sample\",extension_point=\"admission\",type=\"unexpected\"} 4");
    eventually(() -> log().contains("a plugin failed again"));
    assertThat(log()).containsOnlyOnce("SamplePlugin$ByName.validate(");
    assertThat(log().lines().filter(line -> line.contains("ERROR")))
        .allMatch(line -> line.contains("admission/sample"));
  }

  @Test
  void aDeclaredFailureIsLoggedButDoesNotFailTheTest() throws Exception {
    try (var server = start("enable-admission-plugins: [sample]")) {
      assertThat(server.admin().create(SECRETS, "metadata: {name: outage}").status())
          .isEqualTo(500);
      assertThat(server.admin().get("/metrics").text()).contains("type=\"declared\"} 1");
      eventually(() -> log().contains("SamplePlugin$ByName.validate("));
    }
  }

  @Test
  void aControllerAndItsTriggerAreLoggedOnceEach() throws Exception {
    PluginTestServer server = start("");
    for (String name : new String[] {"trigger-bug-1", "trigger-bug-2", "bug"}) {
      server
          .admin()
          .create(
              WIDGETS,
              "{apiVersion: example.com/v1, kind: Widget, metadata: {name: %s}}".formatted(name))
          .requireSuccess();
    }
    assertThatThrownBy(server::close).hasMessageContaining("extension_point=\"controllers\"");
    eventually(() -> log().contains("WidgetController.reconcile("));
    assertThat(log())
        .containsOnlyOnce("WidgetController.keysOf(")
        .containsOnlyOnce("WidgetController.reconcile(")
        .doesNotContain("not served");
  }

  @Test
  void anAuditSinkIsLoggedWhileTheServerRuns(@TempDir Path folder) throws Exception {
    Path policy =
        Files.writeString(
            folder.resolve("policy.yaml"),
            "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}");
    PluginTestServer server = start("audit-sinks: [sample]\naudit-policy-file: " + policy);
    eventually(() -> log().contains("IllegalStateException: bug in the sink"));
    assertThatThrownBy(server::close).hasMessageContaining("extension_point=\"audit\"");
  }

  @Test
  void anInvalidBootstrapObjectFailsTheStart() {
    assertThatThrownBy(() -> start("controllers: {sample: {scope: Namespace}}"))
        .isInstanceOf(ControlPlaneException.class)
        .hasMessageContainingAll("widgets.example.com", "is invalid", "spec.scope");
    assertThat(log()).contains("ERROR").doesNotContain("another server");
  }

  @Test
  void anExcludedControllerDoesNotRun() {
    try (var server = start("enabled-controllers: [-sample]")) {
      assertThat(server.admin().get(WIDGETS).status()).isEqualTo(404);
    }
  }

  @Test
  void aMisspelledResourceIsReportedWithASuggestion() throws Exception {
    try (var _ = start("controllers: {sample: {watches: widgts}}")) {
      eventually(() -> log().contains("not served"));
      assertThat(log()).contains("example.com/v1/widgts", "didYouMean=\"example.com/v1/widgets\"");
    }
  }
}
