package io.binnacle.servertests;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Polling;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster of Kubernetes 1.36 keeps the kinds of 1.37 without showing them.
class DormantKindsTest {
  private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final String NAME = "podcertificaterequests.certificates.k8s.io";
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
            "--kubernetes-version=1.36",
            "--controllers=resourcequota-controller,garbage-collector-controller,namespace-controller");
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

  private static void awaitGone(String path) throws Exception {
    Polling.eventually(() -> client.get(path).status() == 404);
  }

  /// Creates an object whose owner does not exist, and waits until it is collected.
  private static void collectGarbage(String path, String type) throws Exception {
    create(
        path,
        "{%s, metadata: {name: garbage, ownerReferences: [{apiVersion: v1, kind: Pod, name: a, uid: a}]}}"
            .formatted(type));
    awaitGone(path + "/garbage");
  }

  @Test
  void theyAreNeitherCountedNorRegistered() throws Exception {
    try (InputStream metrics = client.stream("/metrics")) {
      assertThat(new String(metrics.readAllBytes(), StandardCharsets.UTF_8).lines())
          .filteredOn(line -> line.matches("apiserver_(storage|resource)_objects.*"))
          .anyMatch(line -> line.contains("secrets"))
          .noneMatch(line -> line.contains("devicetaintrules"));
    }
    String rule = "{apiVersion: resource.k8s.io/v1, kind: DeviceTaintRule}";
    assertThat(client.send("POST", "/api/v1/namespaces", YAML, rule).message())
        .contains("no kind \"DeviceTaintRule\" is registered");
  }

  @Test
  void aCrdWithTheNameOfOneIsCountedCollectedAndCleanedUp() throws Exception {
    create(
        CRDS,
        """
        metadata:
          name: %s
          annotations: {api-approved.kubernetes.io: unapproved}
        spec:
          group: certificates.k8s.io
          scope: Namespaced
          names: {plural: podcertificaterequests, kind: PodCertificateRequest}
          versions:
          - {name: v1beta1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
        """
            .formatted(NAME));
    String type = "apiVersion: certificates.k8s.io/v1beta1, kind: PodCertificateRequest";
    String namespace = "/api/v1/namespaces/shop";
    String path = "/apis/certificates.k8s.io/v1beta1/namespaces/shop/podcertificaterequests";
    create("/api/v1/namespaces", "metadata: {name: shop}");
    Polling.eventually(() -> client.get(path).status() == 200);

    collectGarbage(path, type);
    create(path, "{" + type + ", metadata: {name: a}}");
    create(
        namespace + "/resourcequotas",
        "{metadata: {name: a}, spec: {hard: {count/" + NAME + ": 5}}}");
    Polling.eventually(
        () ->
            client
                .get(namespace + "/resourcequotas/a")
                .object()
                .hasTextAt("1", "status", "used", "count/" + NAME));

    client.delete(namespace);
    awaitGone(namespace);
    assertThat(client.get(path + "/a").status()).isEqualTo(404);

    client.delete(CRDS + "/" + NAME);
    awaitGone(CRDS + "/" + NAME);
    collectGarbage("/api/v1/namespaces/default/configmaps", "kind: ConfigMap");
  }
}
