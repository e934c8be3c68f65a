package io.binnacle.distribution.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The objects and the token that an unpacked archive of a release records.
record EarlierObjects(Path folder) {
  /// Has the port of the server.
  private static final String OWN_ENDPOINTS =
      "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes";

  /// Keeps the text of its data, which kubectl has rewritten in `expected.json`.
  private static final String RAW_REVISION =
      "/apis/apps/v1/namespaces/orders/controllerrevisions/unsorted";

  void assertServed(ApiClient admin, int atLeast) throws Exception {
    assertServed(admin, atLeast, Set.of());
  }

  /// @param completed the paths of the objects to which this release adds fields at its first start
  void assertServed(ApiClient admin, int atLeast, Set<String> completed) throws Exception {
    List<ObjectValue> objects = items("expected.json", "items");
    assertThat(objects).hasSizeGreaterThanOrEqualTo(atLeast);
    for (ObjectValue expected : objects.stream().filter(object -> !isJoinToken(object)).toList()) {
      String path = pathOf(expected);
      ApiResponse response = admin.get(path);
      assertThat(response.status()).as(path).isEqualTo(200);
      if (path.equals(RAW_REVISION)) {
        assertThat(response.text()).contains("\"data\":{\"z\":1.0,\"a\":\"\\\\u0041\"}");
        assertThat(response.object().without("data")).isEqualTo(expected.without("data"));
      } else if (completed.contains(path)) {
        assertThat(response.object().at("spec")).as(path).isEqualTo(expected.at("spec"));
        assertThat(response.object().at("data", "client-ca-file"))
            .isEqualTo(expected.at("data", "client-ca-file"));
      } else if (!path.equals(OWN_ENDPOINTS)) {
        assertThat(response.object()).as(path).isEqualTo(expected);
      }
    }
  }

  /// Those of the samples have expired, so the server deletes them.
  private static boolean isJoinToken(ObjectValue object) {
    return object.text("data", "usage-bootstrap-binnacle-member").isPresent();
  }

  private static String pathOf(ObjectValue object) {
    String apiVersion = object.text("apiVersion").orElseThrow();
    String kind = object.text("kind").orElseThrow().toLowerCase(Locale.ROOT);
    return (apiVersion.contains("/") ? "/apis/" : "/api/")
        + apiVersion
        + object.text("metadata", "namespace").map(name -> "/namespaces/" + name).orElse("")
        + "/"
        + (kind.endsWith("s") ? kind + "es" : kind + "s")
        + "/"
        + object.text("metadata", "name").orElseThrow();
  }

  /// Trusts the CA of the release, so this also shows that the server still uses it.
  void assertTokenWorks(ApiClient admin) throws Exception {
    String authority =
        admin
            .get("/api/v1/namespaces/orders/configmaps/kube-root-ca.crt")
            .object()
            .text("data", "ca.crt")
            .orElseThrow();
    Path kubeconfig =
        Files.writeString(
            folder.resolve("runner.kubeconfig"),
            """
            current-context: runner
            contexts: [{name: runner, context: {cluster: earlier, user: runner}}]
            clusters: [{name: earlier, cluster: {server: "%s", certificate-authority-data: "%s"}}]
            users: [{name: runner, user: {token: "%s"}}]
            """
                .formatted(
                    admin.server(),
                    Base64.getEncoder().encodeToString(authority.getBytes(UTF_8)),
                    Files.readString(folder.resolve("token")).strip()));
    try (ApiClient runner = ApiClient.of(kubeconfig)) {
      assertThat(runner.get("/api/v1/namespaces/orders/configmaps").status()).isEqualTo(200);
      assertThat(runner.get("/api/v1/namespaces/default/configmaps").status()).isEqualTo(403);
    }
  }

  List<ObjectValue> items(String file, String field) throws Exception {
    ObjectValue content = (ObjectValue) JsonReader.read(Files.readAllBytes(folder.resolve(file)));
    return content.items(field).stream().map(ObjectValue.class::cast).toList();
  }
}
