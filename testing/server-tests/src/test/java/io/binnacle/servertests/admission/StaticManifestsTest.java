package io.binnacle.servertests.admission;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.embeddedserver.TimelessServer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A whole server loads admission policies from files.
class StaticManifestsTest {
  private static final String BINDINGS =
      "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings";
  private static final String CONFIGURATION =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: AdmissionConfiguration
      plugins:
      - name: ValidatingAdmissionPolicy
        configuration:
          apiVersion: apiserver.config.k8s.io/v1
          kind: ValidatingAdmissionPolicyConfiguration
          staticManifestsDir: 'DIRECTORY'
      """;
  private static final String POLICY =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: protect.static.k8s.io}
      spec:
        matchConstraints:
          resourceRules:
          - {apiGroups: ["*"], apiVersions: ["*"], operations: [DELETE], resources: [validatingadmissionpolicybindings]}
          - {apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE], resources: [tokenreviews, limitranges]}
        validations: [{expression: "false", message: protected}]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: protect.static.k8s.io}
      spec: {policyName: protect.static.k8s.io, validationActions: [Deny]}
      """;
  private static final String RELOADS =
      "apiserver_manifest_admission_config_controller_automatic_reloads_total"
          + "\\{apiserver_id_hash=\"sha256:\\w+\",plugin=\"ValidatingAdmissionPolicy\","
          + "status=\"success\"} 1";

  @Test
  void aStaticPolicyProtectsBindingsUntilItsFileIsDeleted(@TempDir Path folder) throws Exception {
    try (TimelessServer server = start(folder)) {
      String binding = "{metadata: {name: b}, spec: {policyName: p, validationActions: [Deny]}}";
      assertThat(send(server, "POST", BINDINGS, binding)).startsWith("201");
      assertThat(send(server, "DELETE", BINDINGS + "/b", ""))
          .startsWith("422")
          .contains("with binding 'protect.static.k8s.io' denied request: protected");
      String reviews = "/apis/authentication.k8s.io/v1/tokenreviews";
      assertThat(send(server, "POST", reviews, "spec: {token: a}")).startsWith("201");
      assertThat(send(server, "GET", "/metrics", "")).containsPattern(RELOADS);

      Files.delete(folder.resolve("policies/protect.yaml"));
      eventually(() -> send(server, "DELETE", BINDINGS + "/b", "").startsWith("200"));
    }
  }

  @Test
  void undeleteCannotBypassAStaticPolicy(@TempDir Path folder) throws Exception {
    String object =
        """
        {"apiVersion": "v1", "kind": "%s", "metadata": {"namespace": "default", "name": "forged", "uid": "1"}}
        """;
    String restore = "/binnacle/undelete/restore";
    try (TimelessServer server = start(folder)) {
      assertThat(send(server, "POST", restore, object.formatted("LimitRange")))
          .contains("rejection", "denied request: protected");
      assertThat(send(server, "GET", "/api/v1/namespaces/default/limitranges/forged", ""))
          .startsWith("404");

      send(server, "POST", restore, object.formatted("ConfigMap"));
      assertThat(send(server, "GET", "/api/v1/namespaces/default/configmaps/forged", ""))
          .startsWith("200");
    }
  }

  private static TimelessServer start(Path folder) throws Exception {
    Path policies = Files.createDirectory(folder.resolve("policies"));
    Files.writeString(policies.resolve("protect.yaml"), POLICY);
    Path configuration =
        Files.writeString(
            folder.resolve("admission.yaml"),
            CONFIGURATION.replace("DIRECTORY", policies.toString()));
    return new TimelessServer(
        List.of("--kubernetes-version=1.37", "--admission-control-config-file=" + configuration));
  }

  /// Returns the status code and the body.
  private static String send(TimelessServer server, String method, String path, String yaml)
      throws Exception {
    Map<String, List<String>> headers = Map.of("Content-Type", List.of("application/yaml"));
    ByteBuffer body = StandardCharsets.UTF_8.encode(yaml);
    try (HttpReply reply = server.send(new HttpCall(method, path, headers, body))) {
      return reply.status() + " " + new String(reply.body().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
