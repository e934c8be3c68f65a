package io.binnacle.embeddedserver.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.embeddedserver.ServerProvider;
import io.binnacle.embeddedserver.control.ControlClient.Response;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each route against real control planes.
@Tag(Tier.FULL)
class ControlRoutesTest {
  private static final String PLANES = ControlClient.PLANES;
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps/";

  private static ControlClient client;
  private static Response created;
  private static String path;

  @BeforeAll
  static void createControlPlane() throws Exception {
    client = new ControlClient(new ServerProvider());
    created =
        client
            .post(
                PLANES,
                "{'manifests': [{'source': 'a.yaml', 'text': '" + configMap("first") + "'}]}")
            .expect(201);
    path = PLANES + "/" + created.text("id");
  }

  @AfterAll
  static void stop() {
    client.close();
  }

  private static String configMap(String name) {
    return "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}}";
  }

  private static Response applyYaml(String plane, String yaml) throws IOException {
    return client.send(
        "POST",
        plane + "/manifests",
        "application/yaml; charset=utf-8",
        yaml.getBytes(StandardCharsets.UTF_8));
  }

  private static int status(Response plane, String target) throws IOException {
    try (HttpReply reply = client.planes.get(plane.text("id")).plane().send(HttpCall.get(target))) {
      return reply.status();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        CONFIG_MAPS + "first",
        "/api/v1/namespaces/default/serviceaccounts/default",
        "/api/v1/nodes/hollow-0",
        "/apis/storage.k8s.io/v1/storageclasses/standard"
      })
  void aNewControlPlaneIsLikeDevAndHasItsManifests(String object) throws Exception {
    assertThat(status(created, object)).isEqualTo(200);
  }

  @Test
  void analyzesOnRequest() throws Exception {
    client.get(path + "/analysis").expect(422);
    client.post(path + "/analysis", "").expect(204);
    assertThat(client.get(path + "/analysis").expect(200).text("text")).isEmpty();

    assertThat(status(created, "/api/v1/endpoints")).isEqualTo(200);

    assertThat(client.get(path + "/analysis").expect(200).text("text")).contains("deprecated API");
  }

  @Test
  void describesAControlPlane() throws Exception {
    assertThat(created.text("kubernetesVersion")).isEqualTo(KubernetesRelease.DEFAULT.toString());
    assertThat(client.get(path).expect(200).json().without("kubeconfig"))
        .isEqualTo(created.json().without("kubeconfig"));
    Response kubeconfig = client.get(path + "/kubeconfig").expect(200);
    assertThat(kubeconfig.head()).contains("Content-Type: application/yaml");
    assertThat(List.of(kubeconfig.body(), created.text("kubeconfig")))
        .allMatch(text -> text.contains("server: " + created.text("server")));
  }

  @ParameterizedTest
  @CsvSource({
    "https://127.0.0.1:PORT, 1",
    "https://localhost:PORT/, 1",
    "localhost:PORT, 1",
    "https://127.0.0.1:1, 0",
    "https://other.invalid:PORT, 0"
  })
  void findsAControlPlaneByItsUrl(String url, int count) throws Exception {
    String server =
        url.replace("PORT", Integer.toString(URI.create(created.text("server")).getPort()));
    Response found =
        client.get(PLANES + "?server=" + URLEncoder.encode(server, StandardCharsets.UTF_8));
    assertThat(found.expect(200).json().objects("items"))
        .hasSize(count)
        .allMatch(created.json().without("kubeconfig")::equals);
  }

  @Test
  void aForkHasItsOwnObjectsAndClockUntilItIsDeleted() throws Exception {
    Response fork = client.post(path + "/forks", "").expect(201);
    String forkPath = PLANES + "/" + fork.text("id");
    applyYaml(forkPath, configMap("forked")).expect(204);
    assertThat(status(fork, CONFIG_MAPS + "first")).isEqualTo(200);
    assertThat(status(fork, CONFIG_MAPS + "forked")).isEqualTo(200);
    assertThat(status(created, CONFIG_MAPS + "forked")).isEqualTo(404);

    Instant before = Instant.parse(client.get(forkPath + "/clock").expect(200).text("now"));
    Response advanced = client.post(forkPath + "/clock/advance", "{'seconds': 30.5}").expect(200);
    assertThat(Instant.parse(advanced.text("now"))).isAfterOrEqualTo(before.plusMillis(30_500));
    assertThat(client.post(forkPath + "/quiescence", "").expect(200).json().flag("quiescent"))
        .isTrue();

    client.delete(forkPath).expect(204);
    client.delete(forkPath).expect(404, "not found");
    client.get(forkPath + "/clock").expect(404, "not found");
    assertThat(client.get(PLANES).json().objects("items")).hasSize(1);
  }

  @Test
  void readsTheFilesOfADirectoryButNotItsSubdirectories(@TempDir Path directory) throws Exception {
    Files.writeString(directory.resolve("a.yaml"), configMap("top"));
    Files.writeString(directory.resolve(".a.yaml"), "[");
    Files.writeString(
        Files.createDirectory(directory.resolve("invalid.yaml")).resolve("b.yaml"), "[");
    String body = "{'manifests': [{'path': '" + directory + "'}]}";
    client.post(path + "/manifests", body).expect(204);
    assertThat(status(created, CONFIG_MAPS + "top")).isEqualTo(200);

    Files.writeString(
        directory.resolve("b.yaml"), "apiVersion: v1\nkind: Secret\napiVersion: v1\n");
    client.post(path + "/manifests", body).expect(422, "missing between two objects");
    Files.writeString(directory.resolve("Chart.yaml"), "name: web");
    client.post(path + "/manifests", body).expect(422, "is a Helm chart");
  }

  @ParameterizedTest
  @CsvSource({"'', 0", "'{''history'': true}', 1"})
  void aForkHasEarlierHistoryOnRequest(String body, int changes) throws Exception {
    String fork = PLANES + "/" + client.post(path + "/forks", body).expect(201).text("id");
    Response history = client.get(fork + "/history?path=" + CONFIG_MAPS + "first");
    client.delete(fork).expect(204);
    assertThat(history.expect(200).json().objects("items")).hasSize(changes);
  }

  @Test
  void returnsTheHistoryOfAnObject() throws Exception {
    client
        .post(path + "/manifests", "{'manifests': [{'text': '" + configMap("old") + "'}]}")
        .expect(204);
    assertThat(client.get(path + "/history?path=" + CONFIG_MAPS + "old").json().objects("items"))
        .singleElement()
        .satisfies(
            change -> {
              assertThat(change.names())
                  .containsExactly(
                      "resourceVersion", "time", "verb", "user", "fieldManager", "object");
              assertThat(change.text("object", "metadata", "name")).contains("old");
            });
  }

  @Test
  void aFaultAppliesUntilItIsRemovedAndShowsInTheReport() throws Exception {
    String rule =
        "{'verb': 'get', 'resource': 'secrets', 'name': '%s', 'effect': {'type': 'Refuse', 'status': 429}}";
    String secret = "/api/v1/namespaces/default/secrets/hit";
    String fault =
        path
            + "/faults/"
            + client.post(path + "/faults", rule.replace("%s", "hit")).expect(201).text("id");
    client.post(path + "/faults", rule.replace("%s", "missed")).expect(201);
    assertThat(status(created, secret)).isEqualTo(429);
    client.delete(fault).expect(204);
    assertThat(status(created, secret)).isEqualTo(404);
    assertThat(client.get(fault).expect(200).json().integer("matched")).contains(1L);

    Response report = client.get(path + "/report").expect(200);
    assertThat(report.text("timeline"))
        .containsPattern("429 get +" + secret)
        .doesNotContain("by system:");
    assertThat(report.json().texts("unmatchedFaults"))
        .singleElement()
        .asString()
        .contains("missed");
    assertThat(report.json().objects("matchedFaults"))
        .singleElement()
        .satisfies(
            matched -> {
              assertThat(matched.text("summary").orElseThrow())
                  .endsWith("matched 1 request by kubernetes-admin");
              assertThat(matched.text("warning")).contains("");
            });
    applyYaml(path, "{apiVersion: v1, kind: Namespace, metadata: {name: busy}}").expect(204);
    client.post(path + "/quiescence", "{'timeoutSeconds': 60}").expect(200);
    assertThat(client.get(path + "/report?all=true").text("timeline")).contains("by system:");
  }

  @Test
  void aKeptClusterStartsWithThePrintedFlagsAndHasTheSameObjects(@TempDir Path directory)
      throws Exception {
    Response failed =
        client
            .post(
                PLANES,
                "{'flags': ['--kubernetes-version=1.35', '--feature-gates=HPAScaleToZero=true']}")
            .expect(201);
    String plane = PLANES + "/" + failed.text("id");
    applyYaml(
            plane,
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: boats.example.com}
            spec:
              group: example.com
              scope: Cluster
              names: {plural: boats, kind: Boat, listKind: Fleet}
              conversion:
                strategy: Webhook
                webhook: {conversionReviewVersions: [v1], clientConfig: {service: {namespace: default, name: stopped}}}
              versions:
              - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
              - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
            ---
            {apiVersion: example.com/v1, kind: Boat, metadata: {name: dinghy}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: a}]}}
            """)
        .expect(204);
    client
        .post(
            plane + "/faults",
            "{'verb': 'list', 'resource': 'pods', 'user': 'kubernetes-admin', 'effect': {'type': 'Refuse', 'status': 500}}")
        .expect(201);
    client.post(plane + "/clock/advance", "{'seconds': 60}").expect(200);

    String body = "{'directory': '" + directory + "'}";
    String instructions = client.post(plane + "/keep", body).expect(200).text("instructions");
    client.post(plane + "/keep", body).expect(422, "must be an empty directory");
    client.delete(plane).expect(204);

    List<String> flags =
        List.of("--kubernetes-version=1.35", "--feature-gates=HPAScaleToZero=true");
    String manifests = directory.resolve("objects.yaml").toString();
    assertThat(instructions)
        .contains(flags)
        .contains("--manifests " + manifests)
        .doesNotContain("Not kept");
    assertThat(directory.resolve("timeline.txt")).content().contains("Clock advanced by 1m0s");
    try (EmbeddedControlPlane kept =
            new ServerProvider()
                .start(List.of(flags.get(0), flags.get(1), "--manifests=" + manifests));
        HttpReply boat = kept.send(HttpCall.get("/apis/example.com/v1/boats/dinghy"));
        HttpReply pod = kept.send(HttpCall.get("/api/v1/namespaces/default/pods/web"))) {
      assertThat(boat.status()).isEqualTo(200);
      assertThat(pod.body()).asString(StandardCharsets.UTF_8).contains("\"phase\":\"Running\"");
    }
  }

  @Test
  void redirectsWebhooks() throws Exception {
    String redirects = path + "/webhook-redirects";
    client.post(redirects, "{'port': 9443}").expect(422, "refers to a Service");
    applyYaml(
            path,
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: checks}
            webhooks:
            - name: checks.example.com
              admissionReviewVersions: [v1]
              sideEffects: None
              clientConfig: {service: {namespace: a, name: b, path: /check}}
            """)
        .expect(204);
    client.post(redirects, "{'service': 'a/c', 'port': 9443}").expect(422, "a/c");
    client.post(redirects, "{'service': 'a/b', 'port': 9443}").expect(204);
    String object = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/checks";
    client.post(redirects, "{'service': 'a/b', 'port': 9444}").expect(204);
    assertThat(client.get(path + "/history?path=" + object).body())
        .contains("/check")
        .doesNotContain("127.0.0.1");
    Response certificate = client.get(path + "/webhook-certificate").expect(200);
    assertThat(certificate.text("keyPem")).contains("PRIVATE KEY");
    assertThat(certificate.text("certificatePem"))
        .contains("CERTIFICATE")
        .isNotEqualTo(certificate.text("caPem"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          /clock/advance | `` | 400 | seconds: is required
          /clock/advance | {'seconds': -1} | 400 | seconds: must be a number from 0
          /clock/advance | {'seconds': 1e300} | 400 | seconds: must be a number from 0
          /clock/advance | {'seconds': '1'} | 400 | seconds: must be a number from 0
          /clock/advance | {'seconds': NaN} | 400 | not valid JSON
          /clock/advance | {'seconds': 1, 'seconds': 2} | 400 | seconds: duplicate field
          /clock/advance | {'second': 1} | 400 | second: unknown field; did you mean
          /clock/advance | [] | 400 | body: must be a JSON object
          /quiescence | {'timeoutSeconds': 3601} | 400 | from 0 to 3600
          /forks | {'flags': []} | 400 | flags: unknown field
          /webhook-redirects | {'port': 4294967297} | 400 | port: must be an integer from 1 to 65535
          /webhook-redirects | {'port': 1.5} | 400 | port: must be an integer
          /faults | {'verb': 'get', 'resource': 'pods', 'effect': {'type': 'Refuse', 'status': 500, 'seconds': null}} | 400 | effect.seconds: unknown field
          /manifests | {} | 400 | manifests: is required
          /manifests | {'manifests': [null]} | 400 | manifests[0]: is required
          /manifests | {'manifests': [{'text': ''}, {}]} | 400 | manifests[1].text: is required
          /manifests | {'manifests': [{'txt': ''}]} | 400 | manifests[0].txt: unknown field; did you mean
          /manifests | {'manifests': [{'path': '-'}]} | 400 | manifests[0].path: must be an absolute path
          /manifests | {'manifests': [{'path': '/a', 'text': ''}]} | 400 | manifests[0].path: cannot be set with text
          /manifests | {'manifests': [{'path': '/dev/null'}]} | 422 | is not a regular file
          /keep | {} | 400 | directory: is required
          /keep | {'directory': 'kept'} | 400 | directory: must be an absolute path
          /forks | {'history': 1} | 400 | history: must be
          /manifests | {'manifests': 'a'} | 400 | manifests: must be an array
          /manifests | {'manifests': [{'text': 1}]} | 400 | manifests[0].text: must be a string
          /manifests | {'manifests': [{'source': 'b.yaml', 'text': '['}]} | 422 | b.yaml:
          /faults | {'verb': 'get', 'resource': 'pods'} | 400 | effect: is required
          /faults | {'verb': 'get', 'resource': 'pods', 'effect': {'type': 'refuse'}} | 400 | effect.type: must be Refuse,
          /faults | {'verb': 'get', 'resource': 'pods', 'effect': {'type': 'Refuse', 'status': 200}} | 400 | effect.status: must be
          /faults | {'verb': 'get', 'resource': 'pods', 'effect': {'type': 'Delay', 'status': 500}} | 400 | effect.status: unknown field
          /faults | {'verb': 'get', 'resource': 'pods', 'effect': {'type': 'DropWatch', 'afterEvents': 1}} | 400 | must be watch
          /faults | {'verb': 'get', 'resource': 'pod', 'effect': {'type': 'Delay', 'seconds': 1}} | 400 | pods
          """)
  void rejectsABadBody(String route, String body, int status, String message) throws Exception {
    client.post(path + route, body).expect(status, message);
  }

  @ParameterizedTest
  @CsvSource({
    "/history, 400, path: is required",
    "/history?path=/api/v1/namespaces/default/configmap/a, 400, configmaps",
    "/report?all=yes, 400, all: must be true or false",
    "/report?all=true&all=false, 400, all: must have one",
    "/clock?token=a, 400, unknown query parameter",
    "/faults/none, 404, not found",
    "/clocks, 404, has no GET"
  })
  void rejectsABadTarget(String target, int status, String message) throws Exception {
    client.get(path + target).expect(status, message);
  }

  @Test
  void aFailedCreationLeavesNoControlPlane() throws Exception {
    client.post(PLANES, "{'flags': ['--controllers=nope']}").expect(400, "known controllers");
    client.post(PLANES, "{'flags': ['--log-level=debug']}").expect(400, "--log-level");
    assertThat(client.get(PLANES).json().objects("items")).hasSize(1);
  }
}
