package io.binnacle.cli.jvm;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;

/// The requests of a [TrainingRun] that stand for a cluster's daily work: those of kubelets, Helm,
/// informers, policies and the dashboard. They are the paths that the benchmark `sweep` times.
final class AotTrainingWorkloads {
  private static final String CORE = "/api/v1/namespaces/default/";
  private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
  private static final String LABELS = "{'app': 'daily'}";
  private static final String TEMPLATE =
      """
      'template': {'metadata': {'labels': {'app': 'daily'}}, 'spec': {%s
        'topologySpreadConstraints': [{'maxSkew': 1, 'topologyKey': 'kubernetes.io/hostname',
          'whenUnsatisfiable': 'ScheduleAnyway', 'labelSelector': {}}],
        'affinity': {'podAntiAffinity': {'preferredDuringSchedulingIgnoredDuringExecution': [
          {'weight': 1, 'podAffinityTerm': {'topologyKey': 'kubernetes.io/hostname', 'labelSelector': {}}}]}},
        'containers': [{'name': 'web', 'image': 'web', 'resources': {'limits': {'cpu': '1m'}}}]}}
      """;
  private static final List<String> LIST_FORMATS =
      List.of(
          "application/json",
          "application/yaml",
          "application/vnd.kubernetes.protobuf",
          "application/json;as=Table;v=v1;g=meta.k8s.io",
          "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io");

  /// Its private key does not exist.
  private static final String CSR =
      """
      -----BEGIN CERTIFICATE REQUEST-----
      MIHNMHUCAQAwEzERMA8GA1UEAwwIdHJhaW5pbmcwWTATBgcqhkjOPQIBBggqhkjO
      PQMBBwNCAAQ5bS6Am6wESoSfc/7VImuW7sHbmIKPi/kt5TmfPNJTCz0zAeb4n9Js
      orH4b/u8j/XhcYloPEfUjxChTXnGdT3foAAwCgYIKoZIzj0EAwIDSAAwRQIgHtC1
      yi8zsKtMJ/SRwrWDZ/aIFacDyvtCs8TDL0u/7agCIQCUY7yYyRRcc7pJE2udfild
      eWo3PCJFtJGEi6hTdrbGEg==
      -----END CERTIFICATE REQUEST-----
      """;

  /// Enough for a response to be compressed.
  private static final int RELEASE_BYTES = 200_000;

  private final ApiClient client;

  AotTrainingWorkloads(ApiClient client) {
    this.client = client;
  }

  void send(int rounds) throws ClientException, IOException {
    createPolicies();
    createWorkloads();
    requestCertificate();
    for (int i = 0; i < rounds; i += 10) {
      actAsKubelet("daily-" + i);
      actAsHelm("daily-" + i);
      for (String format : LIST_FORMATS) {
        read(CORE + "pods?limit=20", format);
      }
    }
    read(
        CORE
            + "pods?watch=true&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan&timeoutSeconds=1",
        "application/json");
    read("/openapi/v2", "application/com.github.proto-openapi.spec.v2@v1.0+protobuf");
    read("/metrics", "text/plain");
    read(CORE + "pods/statefulsets-0/log", "*/*");
    openDashboard();
    client.delete(
        "/apis/apps/v1/namespaces/default/statefulsets/statefulsets?propagationPolicy=Foreground");
  }

  private void requestCertificate() throws ClientException {
    String requests = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
    create(
        requests,
        "daily",
        "{'signerName': 'kubernetes.io/kube-apiserver-client', 'usages': ['client auth'], 'request': '%s'}"
            .formatted(Base64.getEncoder().encodeToString(CSR.getBytes(StandardCharsets.UTF_8))));
    send(
        "PATCH",
        requests + "/daily/approval",
        "application/merge-patch+json",
        "{'status': {'conditions': [{'type': 'Approved', 'status': 'True'}]}}");
  }

  private void openDashboard() throws ClientException {
    String workload = "?resource=deployments.apps&namespace=default&name=web-0";
    for (String view :
        List.of("problems", "search?text=web", "graph" + workload, "pods" + workload)) {
      client.get("/binnacle/ui/api/" + view);
    }
    client.get(CORE + "pods?binnacleView=list");
    for (String view : List.of("details", "history")) {
      client.get("/apis/apps/v1/namespaces/default/deployments/web-0?binnacleView=" + view);
    }
  }

  private void createPolicies() throws ClientException {
    String secrets =
        "'matchConstraints': {'resourceRules': [{'apiGroups': [''], 'apiVersions': ['v1'], 'operations': ['CREATE'], 'resources': ['secrets']}]}";
    create(
        ADMISSION + "validatingadmissionpolicies",
        "daily",
        "{" + secrets + ", 'validations': [{'expression': 'size(object.metadata.name) > 0'}]}");
    create(
        ADMISSION + "validatingadmissionpolicybindings",
        "daily",
        "{'policyName': 'daily', 'validationActions': ['Deny']}");
    create(CORE + "resourcequotas", "daily", "{'hard': {'pods': '10k'}}");
  }

  private void createWorkloads() throws ClientException {
    String selector = "'selector': {'matchLabels': " + LABELS + "}";
    for (String resource : List.of("statefulsets", "daemonsets")) {
      create(
          "/apis/apps/v1/namespaces/default/" + resource,
          resource,
          "{" + selector + ", " + TEMPLATE.formatted("") + "}");
    }
    create(
        "/apis/batch/v1/namespaces/default/jobs",
        "daily",
        "{" + TEMPLATE.formatted("'restartPolicy': 'Never',") + "}");
    create(
        "/apis/policy/v1/namespaces/default/poddisruptionbudgets",
        "daily",
        "{" + selector + ", 'minAvailable': 1}");
    create(
        CORE + "persistentvolumeclaims",
        "daily",
        "{'accessModes': ['ReadWriteOnce'], 'resources': {'requests': {'storage': '1Gi'}}}");
  }

  private void actAsKubelet(String node) throws ClientException, IOException {
    // The next request needs a new connection.
    client.close();
    create("/api/v1/nodes", node, "{'unschedulable': true}");
    send(
        "PATCH",
        "/api/v1/nodes/" + node + "/status",
        "application/strategic-merge-patch+json",
        "{'status': {'conditions': [{'type': 'Ready', 'status': 'True'}]}}");
    ApiResponse issued = post(CORE + "serviceaccounts/chart/token", "{}");
    String token = issued.object().text("status", "token").orElseThrow();
    post("/apis/authentication.k8s.io/v1/tokenreviews", "{'spec': {'token': '" + token + "'}}");
    post(
        "/apis/authorization.k8s.io/v1/subjectaccessreviews",
        "{'spec': {'user': 'a', 'resourceAttributes': {'namespace': 'default', 'verb': 'get', 'resource': 'pods'}}}");
    client.get("/readyz");
    read(CORE + "secrets", Map.of("Impersonate-User", "a"));
    client.delete("/api/v1/nodes/" + node);
  }

  private void actAsHelm(String release) throws ClientException, IOException {
    post(
        CORE + "secrets",
        "{'metadata': {'name': '%s'}, 'stringData': {'a': '%s'}}"
            .formatted(release, "x".repeat(RELEASE_BYTES)));
    send(
        "PATCH",
        CORE + "secrets/" + release,
        "application/json-patch+json",
        "[{'op': 'add', 'path': '/metadata/labels', 'value': " + LABELS + "}]");
    read(CORE + "secrets", "application/vnd.kubernetes.protobuf");
    client.delete(CORE + "secrets?labelSelector=app%3Ddaily");
  }

  private void read(String path, String format) throws ClientException, IOException {
    read(path, Map.of("Accept", format, "Accept-Encoding", "gzip"));
  }

  private void read(String path, Map<String, String> headers) throws ClientException, IOException {
    try (InputStream body = client.exchange("GET", path, headers, new byte[0]).body()) {
      body.transferTo(OutputStream.nullOutputStream());
    }
  }

  private void create(String path, String name, String spec) throws ClientException {
    post(path, "{'metadata': {'name': '" + name + "'}, 'spec': " + spec + "}");
  }

  private ApiResponse post(String path, String body) throws ClientException {
    return send("POST", path, "application/json", body);
  }

  /// @param body JSON with single instead of double quotes
  private ApiResponse send(String method, String path, String type, String body)
      throws ClientException {
    ApiResponse response = client.send(method, path, type, body.replace('\'', '"'));
    if (!response.succeeded()) {
      throw new IllegalStateException(path + ": " + response.message());
    }
    return response;
  }
}
