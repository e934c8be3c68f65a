package io.binnacle.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.cluster.doctor.Severity;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadReportTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

  private static final String OVERVIEW =
      """
      {'problems': [
        {'id': 'a', 'level': 'error', 'reason': 'CrashLoopBackOff', 'message': 'exited\\n\\u001b[2J',
         'since': '2026-01-01T11:55:00Z', 'objects': 1, 'state': '0/3 ready', 'restarts': 12,
         'object': {'kind': 'Deployment', 'namespace': 'shop', 'name': 'web'},
         'affected': {'count': 3, 'example': {'kind': 'Pod', 'namespace': 'shop', 'name': 'web-1'}}},
        {'level': 'warning', 'reason': 'Down', 'message': '', 'objects': 6, 'state': '',
         'object': {'kind': 'Policy', 'name': 'p'},
         'examples': [{'object': {'kind': 'Policy', 'name': 'p'}, 'message': 'why'}]}],
       'omitted': 2, 'startingPods': 1, 'pods': {'ok': 1, 'error': 3}, 'workloads': {'error': 1},
       'forbidden': ['nodes']}
      """;

  private static WorkloadReport report(int status, String body) throws ClientException {
    return WorkloadReport.of(new ApiResponse(status, body.replace('\'', '"')), "shop");
  }

  @Test
  void printsEachProblemWithoutControlCharacters() throws Exception {
    assertThat(report(200, OVERVIEW).lines(NOW))
        .containsExactly(
            "CRITICAL  CrashLoopBackOff: Deployment shop/web (3 Pods, 0/3 ready, 12 restarts, for 5m)",
            "          exited  [2J",
            "          see: Pod shop/web-1",
            "WARNING   Down: 6 Policies",
            "          - Policy p: why",
            "not checked, because you may not list them: nodes",
            "webhooks are not checked, because you cannot get /binnacle/doctor",
            "checked 1 workload and 4 Pods in namespace shop: 1 critical, 1 warning, 2 more not"
                + " listed; 1 Pod still starting");
  }

  @Test
  void aWebhookThatFailsOnSeveralServersIsOneProblemWithItsError() throws Exception {
    String finding =
        "{'check': 'webhook', 'severity': 'critical', 'message': 'calls fail', 'remedy': '',"
            + " 'object': {'apiVersion': 'v1', 'kind': 'MutatingWebhookConfiguration', 'name': 'p'}, %s}";
    String diagnosis =
        "{'servers': [], 'findings': [%s, %s, {'check': 'disk', 'severity': 'critical'}]}"
            .formatted(
                finding.formatted("'server': 'a'"),
                finding.formatted("'server': 'b', 'cause': 'timeout'"));
    WorkloadReport report =
        report(200, "{'problems': []}")
            .withWebhooks(new ApiResponse(200, diagnosis.replace('\'', '"')));
    assertThat(report.lines(NOW))
        .containsExactly(
            "CRITICAL  FailingWebhook: MutatingWebhookConfiguration p",
            "          calls fail: timeout",
            "checked 0 workloads and 0 Pods in namespace shop: 1 critical, 0 warnings");
    assertThat(report.worst()).contains(Severity.CRITICAL);
  }

  @Test
  void theJsonHasOnlyTheDocumentedFields() throws Exception {
    ObjectValue json = report(200, OVERVIEW).toJson();
    assertThat(json.names())
        .containsExactly("result", "problems", "omitted", "startingPods", "notChecked");
    assertThat(json.objects("problems").getFirst().names())
        .containsExactly(
            "severity",
            "reason",
            "message",
            "since",
            "object",
            "objects",
            "affected",
            "restarts",
            "examples");
  }

  @Test
  void theWorstProblemIsTheResult() throws Exception {
    assertThat(report(200, OVERVIEW).worst()).contains(Severity.CRITICAL);
    assertThat(report(200, "{'problems': [{'level': 'warning'}]}").worst())
        .contains(Severity.WARNING);
  }

  @Test
  void theResultIsOkOnlyIfEverythingWasChecked() throws Exception {
    ApiResponse healthy = new ApiResponse(200, "{\"servers\": [], \"findings\": []}");
    WorkloadReport withoutWebhooks = report(200, "{'problems': []}");
    WorkloadReport withoutNodes =
        report(200, "{'problems': [], 'forbidden': ['nodes']}").withWebhooks(healthy);

    assertThat(withoutWebhooks.withWebhooks(healthy).toJson().text("result")).contains("ok");
    assertThat(withoutWebhooks.toJson().texts("notChecked")).containsExactly("webhooks");
    assertThat(withoutWebhooks.isOnlyIncomplete()).isTrue();
    assertThat(withoutNodes.toJson().text("result")).contains("incomplete");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          404 | {} | a Binnacle server (the server returned 404)
          403 | {} | a Binnacle server (the server returned 403)
          200 | {'pods': {'errors': 1, 'items': []}} | a Binnacle server
          200 | {'problems': [], 'forbidden': ['pods']} | you may not list Pods in namespace shop
          503 | {'message': 'starting'} | the server returned 503: starting
          """)
  void aCheckThatCannotRunNeverPasses(int status, String body, String message) {
    assertThatThrownBy(() -> report(status, body))
        .isInstanceOf(ClientException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({
    "--workloads=false, shop, applies only to --workloads",
    "--workloads, a&b, is not a valid namespace"
  })
  void rejectsAMisusedNamespace(
      String flag, String namespace, String message, @TempDir Path folder) {
    CommandRun run = CommandRun.of(folder, "doctor", flag, "-n", namespace);
    assertThat(run.err()).contains(message);
    assertThat(run.status()).isEqualTo(2);
  }
}
