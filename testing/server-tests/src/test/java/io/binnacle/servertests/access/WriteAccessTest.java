package io.binnacle.servertests.access;

import static io.binnacle.servertests.access.Api.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.servertests.access.Api.Answer;
import io.binnacle.servertests.access.Api.Way;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Objects by which users could get more than their roles give them: requests for certificates,
/// which signers turn into identities, tokens by which nodes get the keys of the cluster, and
/// policies that see other objects.
class WriteAccessTest {
  private static final String REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
  private static final String SECRETS = "/api/v1/namespaces/kube-system/secrets";

  private static final String WRITES_REQUESTS =
      """
      {"apiGroups": ["certificates.k8s.io"], "verbs": ["*"], "resources":
       ["certificatesigningrequests", "certificatesigningrequests/approval",
        "certificatesigningrequests/status"]}
      """;
  private static final String WRITES_SECRETS =
      """
      {"apiGroups": [""], "resources": ["secrets"], "verbs": ["*"]}
      """;
  private static final String APPROVAL =
      """
      {"conditions": [{"type": "Approved", "status": "True", "reason": "a", "message": "b"}]}
      """;
  private static final String FAILURE =
      """
      {"conditions": [{"type": "Failed", "status": "True", "reason": "a", "message": "b"}]}
      """;

  private static final String JOINING =
      """
      {"usage-bootstrap-binnacle-member": "dHJ1ZQ=="}
      """;
  private static final String TEXT_JOINING =
      """
      {"usage-bootstrap-binnacle-member": "true"}
      """;

  @TempDir private static Path directory;
  private static Api api;
  private static int made;

  @BeforeAll
  static void start() throws Exception {
    api = new Api(directory);
    api.allow("writer", WRITES_REQUESTS + "," + WRITES_SECRETS);
    api.allow(
        "signer",
        WRITES_REQUESTS
            + """
            , {"apiGroups": ["certificates.k8s.io"], "resources": ["signers"],
               "resourceNames": ["example.com/one"], "verbs": ["approve"]},
              {"apiGroups": ["certificates.k8s.io"], "resources": ["signers"],
               "resourceNames": ["example.com/*"], "verbs": ["sign"]}
            """);
    api.allow(
        "author",
        """
        {"apiGroups": ["admissionregistration.k8s.io"], "resources": ["*"], "verbs": ["*"]},
        {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["get"]}
        """);
    api.allow(
        "joiner",
        WRITES_SECRETS
            + """
            , {"nonResourceURLs": ["/binnacle/join"], "verbs": ["create"]}
            """);
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String file(String name) throws IOException {
    try (InputStream in = WriteAccessTest.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  private static Answer request(String user, String signer, String file, String status)
      throws IOException {
    made++;
    return api.create(
        user,
        REQUESTS,
        """
        {"metadata": {"name": "r%d"}, "status": %s,
         "spec": {"signerName": "%s", "request": "%s", "usages": ["client auth"]}}
        """
            .formatted(made, status, signer, encoded(file(file))));
  }

  /// A request that is stored, by its path.
  private static String requested(String signer) throws IOException {
    assertThat(request("writer", signer, "developer-request.pem", "{}").code()).isEqualTo(201);
    return REQUESTS + "/r" + made;
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void approvalRequiresPermissionForTheSigner(Way way) throws Exception {
    String path = requested("example.com/one");

    Answer refused = api.set("writer", way, path, "/approval", "status", APPROVAL);

    assertThat(refused.code()).as(refused.message()).isEqualTo(403);
    assertThat(refused.message())
        .isEqualTo(
            "certificatesigningrequests.certificates.k8s.io \"r"
                + made
                + "\" is forbidden: user not permitted to approve requests with signerName"
                + " \"example.com/one\"");
    assertThat(api.get(path).body().items("status", "conditions")).isEmpty();
    Answer approved = api.set("signer", way, path, "/approval", "status", APPROVAL);
    assertThat(approved.code()).as(approved.message()).isEqualTo(200);
    assertThat(approved.body().items("status", "conditions")).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void certificatesAndConditionsRequirePermissionToSign(Way way) throws Exception {
    String path = requested("example.com/two");
    String certificate = "{\"certificate\": \"%s\"}".formatted(encoded(file("certificate.pem")));

    for (String status : new String[] {certificate, FAILURE}) {
      Answer refused = api.set("writer", way, path, "/status", "status", status);
      assertThat(refused.code()).as(refused.message()).isEqualTo(403);
      assertThat(refused.message())
          .endsWith("user not permitted to sign requests with signerName \"example.com/two\"");
    }
    ObjectValue stored = api.get(path).body();
    assertThat(stored.text("status", "certificate")).isEmpty();
    assertThat(stored.items("status", "conditions")).isEmpty();
    Answer signed = api.set("signer", way, path, "/status", "status", certificate);
    assertThat(signed.code()).as(signed.message()).isEqualTo(200);
    assertThat(signed.body().text("status", "certificate")).isPresent();
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void theRequestItselfHasNoWayToItsStatus(Way way) throws Exception {
    assertThat(
            request("writer", "example.com/one", "developer-request.pem", APPROVAL)
                .body()
                .items("status", "conditions"))
        .isEmpty();
    String path = REQUESTS + "/r" + made;

    Answer written = api.set("writer", way, path, "", "status", APPROVAL);

    assertThat(written.code()).as(written.message()).isEqualTo(200);
    assertThat(api.get(path).body().items("status", "conditions")).isEmpty();
  }

  @Test
  void rejectsCsrsForMasters() throws Exception {
    String clients = "kubernetes.io/kube-apiserver-client";
    for (String user : new String[] {"writer", ADMIN}) {
      Answer refused = request(user, clients, "masters-request.pem", "{}");
      assertThat(refused.code()).isEqualTo(403);
      assertThat(refused.message())
          .endsWith("use of " + clients + " signer with system:masters group is not allowed");
    }
    assertThat(request("writer", clients, "developer-request.pem", "{}").code()).isEqualTo(201);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "name | Opaque | data | dHJ1ZQ==",
        "name | Opaque | stringData | true",
        "generateName | Opaque | stringData | true",
        "name | bootstrap.kubernetes.io/token | stringData | true",
        "generateName | bootstrap.kubernetes.io/token | data | dHJ1ZQ==",
      })
  void writingSecretsDoesNotAllowCreatingJoinTokens(
      String naming, String type, String member, String value) {
    made++;
    String body =
        """
        {"metadata": {"%s": "bootstrap-token-%d"}, "type": "%s",
         "%s": {"usage-bootstrap-binnacle-member": "%s"}}
        """
            .formatted(naming, made, type, member, value);

    Answer refused = api.create("writer", SECRETS, body);

    assertThat(refused.code()).as(refused.message()).isEqualTo(403);
    assertThat(refused.message())
        .contains("usage-bootstrap-binnacle-member lets a server join the control plane")
        .contains("user \"writer\" needs the verb \"create\" on the path /binnacle/join");
    assertThat(api.create("joiner", SECRETS, body).code()).isEqualTo(201);
    assertThat(api.create(ADMIN, SECRETS, body.replace("-token-", "-token-a")).code())
        .isEqualTo(201);
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void anOrdinarySecretDoesNotBecomeSuchAToken(Way way) {
    made++;
    String path = SECRETS + "/s" + made;
    String ordinary = "{\"metadata\": {\"name\": \"s%d\"}}".formatted(made);
    assertThat(api.create("writer", SECRETS, ordinary).code()).isEqualTo(201);

    assertThat(api.set("writer", way, path, "", "data", JOINING).code()).isEqualTo(403);
    assertThat(api.set("writer", way, path, "", "stringData", TEXT_JOINING).code()).isEqualTo(403);
    assertThat(api.get(path).body().object("data")).isEmpty();

    assertThat(api.set("joiner", way, path, "", "data", JOINING).code()).isEqualTo(200);
    assertThat(api.set("writer", way, path, "", "immutable", "true").code()).isEqualTo(403);
  }

  @Test
  void applyMakesNoSuchToken() {
    made++;
    String path = SECRETS + "/s" + made;
    String secret =
        """
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s%d"}, "stringData": %s}
        """
            .formatted(made, TEXT_JOINING);
    assertThat(api.apply("writer", path, secret).code()).isEqualTo(403);
    assertThat(api.get(path).code()).isEqualTo(404);
    assertThat(api.apply("joiner", path, secret).code()).isEqualTo(201);
  }

  @Test
  void policyParametersRequireReadPermission() {
    String policies = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies";
    String bindings = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings";
    String policy =
        """
        {"metadata": {"name": "%s"}, "spec": {"failurePolicy": "Fail",
         "paramKind": {"apiVersion": "v1", "kind": "%s"},
         "matchConstraints": {"resourceRules": [{"apiGroups": ["apps"], "apiVersions": ["v1"],
           "operations": ["CREATE"], "resources": ["deployments"]}]},
         "validations": [{"expression": "params == null"}]}}
        """;
    String binding =
        """
        {"metadata": {"name": "b"}, "spec": {"policyName": "%s", "validationActions": ["Deny"],
         "paramRef": {"name": "x", "namespace": "kube-system", "parameterNotFoundAction": "Deny"}}}
        """;

    Answer refused = api.create("author", policies, policy.formatted("p", "Secret"));
    assertThat(refused.code()).as(refused.message()).isEqualTo(422);
    assertThat(refused.message())
        .isEqualTo(
            "ValidatingAdmissionPolicy.admissionregistration.k8s.io \"p\" is invalid:"
                + " spec.paramKind: Forbidden: user &{author  [system:authenticated] map[]} must"
                + " have \"get\" permission on all objects of the referenced paramKind"
                + " (kind=Secret, apiVersion=v1)");
    assertThat(api.create("author", policies, policy.formatted("c", "ConfigMap")).code())
        .isEqualTo(201);
    assertThat(api.create(ADMIN, policies, policy.formatted("p", "Secret")).code()).isEqualTo(201);

    assertThat(api.create("author", bindings, binding.formatted("p")).message())
        .isEqualTo(
            "ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io \"b\" is invalid:"
                + " spec.paramRef: Forbidden: user &{author  [system:authenticated] map[]} does not"
                + " have \"get\" permission on the object referenced by paramRef");
    assertThat(api.create("author", bindings, binding.formatted("gone")).message())
        .contains("unable to get policy gone to determine minimum required permissions");
    assertThat(api.create("author", bindings, binding.formatted("c")).code()).isEqualTo(201);
  }
}
