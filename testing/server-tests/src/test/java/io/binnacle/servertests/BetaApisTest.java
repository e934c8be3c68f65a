package io.binnacle.servertests;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.cli.ServerHere;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.clients.http.StreamedResponse;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Polling;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster of Kubernetes 1.35 with its beta APIs, but without the gate of migrations.
class BetaApisTest {
  private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1beta1/";
  private static final String BUNDLES = "/apis/certificates.k8s.io/v1beta1/clustertrustbundles";
  private static final String YAML = "application/yaml";

  @TempDir private static Path data;
  private static ServerHere server;
  private static ApiClient client;

  @BeforeAll
  static void start() throws Exception {
    server =
        ServerHere.start(
            data,
            "--ephemeral",
            "--kubernetes-version=1.35",
            "--controllers=resourcequota-controller,garbage-collector-controller,"
                + "kube-apiserver-serving-clustertrustbundle-publisher-controller",
            "--runtime-config=api/beta=true",
            "--feature-gates=MutatingAdmissionPolicy=true,ClusterTrustBundle=true,"
                + "PodCertificateRequest=true");
    client = server.admin();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static ObjectValue create(String path, String yaml) throws Exception {
    ApiResponse response = client.send("POST", path, YAML, yaml);
    assertThat(response.status()).as(response.message()).isEqualTo(201);
    return response.object();
  }

  private static ApiResponse apply(String path, String manager, String yaml) throws Exception {
    return client.send(
        "PATCH", path + "?fieldManager=" + manager, "application/apply-patch+yaml", yaml);
  }

  private static String claims(String version, String namespace) {
    return "/apis/resource.k8s.io/" + version + "/namespaces/" + namespace + "/resourceclaims";
  }

  private static String json(ObjectValue object, String... path) {
    return JsonWriter.text(object.at(path).orElseThrow()).replace('"', '\'');
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "admissionregistration.k8s.io/v1/mutatingadmissionpolicies",
        "certificates.k8s.io/v1/clustertrustbundles",
        "resource.k8s.io/v1/devicetaintrules",
        "storagemigration.k8s.io/v1beta1/storageversionmigrations"
      })
  void clientsCannotReachWhatTheVersionOrItsGatesLack(String resource) throws Exception {
    assertThat(client.get("/apis/" + resource).status()).isEqualTo(404);
  }

  @Test
  void theRequestsOfAClaimHaveTheirFieldsInEachVersion() throws Exception {
    create(
        claims("v1beta1", "default"),
        """
        metadata: {name: two}
        spec:
          devices:
            requests:
            - {name: a, deviceClassName: gpu}
            - {name: b, firstAvailable: [{name: c, deviceClassName: gpu}]}
        """);

    String gpu = "'deviceClassName':'gpu','allocationMode':'ExactCount','count':1";
    String alternatives = "'firstAvailable':[{'name':'c'," + gpu + "}]";
    for (String version : List.of("v1", "v1beta2")) {
      ObjectValue claim = client.get(claims(version, "default") + "/two").object();
      assertThat(claim.text("apiVersion")).contains("resource.k8s.io/" + version);
      assertThat(json(claim, "spec", "devices", "requests"))
          .isEqualTo("[{'name':'a','exactly':{%s}},{'name':'b',%s}]", gpu, alternatives);
    }
    ObjectValue oldest = client.get(claims("v1beta1", "default") + "/two").object();
    assertThat(json(oldest, "spec", "devices", "requests"))
        .isEqualTo("[{'name':'a',%s},{'name':'b','deviceClassName':'',%s}]", gpu, alternatives);
  }

  @Test
  void managersOfDifferentVersionsConflictOnlyOverDifferentValues() throws Exception {
    String slice =
        """
        apiVersion: resource.k8s.io/%s
        kind: ResourceSlice
        metadata: {name: a}
        spec:
          driver: example.com
          nodeName: a
          pool: {name: a, generation: 1, resourceSliceCount: 1}
          devices: [%s]
        """;
    String path = "/apis/resource.k8s.io/%s/resourceslices/a";
    String basic = "{name: a, basic: {attributes: {size: {int: 1}}}}";
    String flat = "{name: a, attributes: {size: {int: 1}}}";

    assertThat(
            List.of(
                apply(path.formatted("v1beta1"), "old", slice.formatted("v1beta1", basic)),
                apply(path.formatted("v1"), "new", slice.formatted("v1", flat)),
                apply(path.formatted("v1"), "new", slice.formatted("v1", "{name: b}"))))
        .map(ApiResponse::status)
        .containsExactly(201, 200, 409);
  }

  @Test
  void theOldestVersionEvadesNeitherQuotasNorTheCheckOfAdminAccess() throws Exception {
    create("/api/v1/namespaces", "metadata: {name: limited}");
    String quotas = "/api/v1/namespaces/limited/resourcequotas";
    create(
        quotas,
        "{metadata: {name: a}, spec: {hard: {gpu.deviceclass.resource.k8s.io/devices: 1}}}");
    Polling.eventually(() -> client.get(quotas + "/a").object().at("status", "used").isPresent());
    String claim = "{metadata: {name: a}, spec: {devices: {requests: [{name: a, %s}]}}}";
    String path = claims("v1beta1", "limited");

    assertThat(
            client
                .send("POST", path, YAML, claim.formatted("deviceClassName: gpu, count: 2"))
                .message())
        .contains("exceeded quota");
    assertThat(
            client
                .send(
                    "POST", path, YAML, claim.formatted("deviceClassName: gpu, adminAccess: true"))
                .message())
        .contains("spec.devices.requests[0].adminAccess: Forbidden");
  }

  @Test
  void aDeprecatedVersionWarnsAndIsCounted() throws Exception {
    StreamedResponse response =
        client.exchange(
            "GET", "/apis/resource.k8s.io/v1beta1/deviceclasses", Map.of(), new byte[0]);
    response.body().close();

    assertThat(response.header("Warning"))
        .contains(
            "299 - \"resource.k8s.io/v1beta1 DeviceClass is deprecated in v1.35+, unavailable in"
                + " v1.38+\"");
    assertThat(text(client.stream("/metrics")))
        .contains("removed_release=\"1.38\",resource=\"deviceclasses\"");
  }

  @Test
  void policiesSeeTheWritesOfControllersOnlyInTheServedVersion() throws Exception {
    labelBundles("hidden", "v1");
    labelBundles("served", "*");

    // The publisher creates its bundle again, sooner or later under both policies.
    Polling.eventually(
        () -> {
          for (ObjectValue bundle : client.get(BUNDLES).object().objects("items")) {
            if (bundle.text("metadata", "labels", "served").isPresent()) {
              return true;
            }
            client.delete(BUNDLES + "/" + bundle.text("metadata", "name").orElseThrow());
          }
          return false;
        });
    assertThat(client.get(BUNDLES).object().objects("items"))
        .map(bundle -> json(bundle, "metadata", "labels"))
        .containsExactly("{'served':'v1beta1'}");
  }

  @Test
  void theBundleOfASignerNeedsPermissionToAttest() throws Exception {
    String rbac = "/apis/rbac.authorization.k8s.io/v1/";
    create(
        rbac + "clusterroles",
        "{metadata: {name: a}, rules: [{apiGroups: ['*'], resources: [clustertrustbundles], verbs: [patch]}]}");
    create(
        rbac + "clusterrolebindings",
        "{metadata: {name: a}, roleRef: {kind: ClusterRole, name: a}, subjects: [{kind: User, name: ann}]}");
    Polling.eventually(() -> !client.get(BUNDLES).object().objects("items").isEmpty());
    ObjectValue bundle = client.get(BUNDLES).object().objects("items").getFirst();

    // The authorizer learns of the binding a little later.
    Polling.eventually(
        () -> {
          StreamedResponse response =
              client.exchange(
                  "PATCH",
                  BUNDLES + "/" + bundle.text("metadata", "name").orElseThrow(),
                  Map.of("Impersonate-User", "ann", "Content-Type", "application/merge-patch+json"),
                  "{\"metadata\": {\"annotations\": {\"a\": \"b\"}}}"
                      .getBytes(StandardCharsets.UTF_8));
          return text(response.body()).contains("user not permitted to attest");
        });
  }

  private static String text(InputStream body) throws IOException {
    try (body) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /// Labels the new bundles that match an API version with the version of the request.
  private static void labelBundles(String name, String version) throws Exception {
    create(
        ADMISSION + "mutatingadmissionpolicies",
        """
        metadata: {name: %1$s}
        spec:
          matchConstraints:
            resourceRules:
            - {apiGroups: ["*"], apiVersions: ["%2$s"], operations: [CREATE], resources: [clustertrustbundles]}
          reinvocationPolicy: Never
          mutations:
          - patchType: ApplyConfiguration
            applyConfiguration:
              expression: 'Object{metadata: Object.metadata{labels: {"%1$s": request.requestKind.version}}}'
        """
            .formatted(name, version));
    create(
        ADMISSION + "mutatingadmissionpolicybindings",
        "{metadata: {name: %1$s}, spec: {policyName: %1$s}}".formatted(name));
  }

  @Test
  void aPodCertificateRequestKeepsABareKeyWhoseProofIsValid() throws Exception {
    String path = "/apis/certificates.k8s.io/v1beta1/namespaces/default/podcertificaterequests";
    String configMaps = "/api/v1/namespaces/default/configmaps";
    String owner = create(configMaps, "metadata: {name: a}").text("metadata", "uid").orElseThrow();
    String key = "MCowBQYDK2VwAyEApOcxAWekdJyh/nRJ4m3ZGd3g7pAcPtvv09fo+VLrYEw=";
    String request =
        """
        metadata: {name: a, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: a, uid: %s}]}
        spec:
          signerName: example.com/a
          podName: a
          podUID: %s
          serviceAccountName: a
          serviceAccountUID: a
          nodeName: a
          nodeUID: a
          pkixPublicKey: %s
          proofOfPossession: Uc+xttdeyFV7TFxl+Db/SE/FvV5atzDA7QCxH5gcD/O6T/K/KyUIxaK1bag1MvZAWKbSdwI8jshfX3XXb6fqDQ==
        """;

    assertThat(client.send("POST", path, YAML, request.formatted(owner, "b", key)).message())
        .contains("could not verify proof-of-possession signature");
    create(path, request.formatted(owner, "a", key));
    client.delete(configMaps + "/a?propagationPolicy=Orphan");
    Polling.eventually(() -> client.get(configMaps + "/a").status() == 404);

    assertThat(client.get(path + "/a").object().items("metadata", "ownerReferences")).isEmpty();
    assertThat(client.get(path + "/a").object().text("spec", "pkixPublicKey")).contains(key);
  }

  @Test
  void aCrdCanHaveTheNameOfAKindOfAnotherVersion() throws Exception {
    create(
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
        """
        metadata:
          name: storageversionmigrations.storagemigration.k8s.io
          annotations: {api-approved.kubernetes.io: unapproved}
        spec:
          group: storagemigration.k8s.io
          scope: Cluster
          names: {plural: storageversionmigrations, kind: StorageVersionMigration}
          versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
        """);
    String path = "/apis/storagemigration.k8s.io/v1/storageversionmigrations";
    Polling.eventually(() -> client.get(path).status() == 200);

    create(
        path,
        "{apiVersion: storagemigration.k8s.io/v1, kind: StorageVersionMigration, own: field,"
            + " metadata: {name: a}}");

    assertThat(client.get(path).object().objects("items"))
        .map(object -> json(object, "own"))
        .containsExactly("'field'");

    create(
        path,
        "{apiVersion: storagemigration.k8s.io/v1, kind: StorageVersionMigration, metadata:"
            + " {name: garbage, ownerReferences: [{apiVersion: v1, kind: Node, name: a, uid: a}]}}");
    Polling.eventually(() -> client.get(path + "/garbage").status() == 404);
  }
}
