package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The webhooks of a manifest, served by the test.
@BinnacleTest
class WebhooksIT {
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  private static final String ADD_DATA =
      Base64.getEncoder()
          .encodeToString(
              "[{\"op\": \"add\", \"path\": \"/data\", \"value\": {\"by\": \"webhook\"}}]"
                  .getBytes(StandardCharsets.UTF_8));

  @Test
  @Manifests("webhooks.yaml")
  void admissionAndConversionCallTheTest(ControlPlane plane, KubernetesClient client)
      throws Exception {
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(plane.webhookSslContext()));
    serve(server, "/validate", review -> "\"allowed\": false, \"status\": {\"message\": \"no\"}");
    serve(
        server,
        "/mutate",
        review ->
            "\"allowed\": true, \"patchType\": \"JSONPatch\", \"patch\": \"" + ADD_DATA + "\"");
    serve(
        server,
        "/convert",
        review ->
            "\"result\": {\"status\": \"Success\"}, \"convertedObjects\": "
                + JSON.asJson(review.<Object>get("request", "objects"))
                    .replaceFirst(
                        "example.com/v\\d", review.<String>get("request", "desiredAPIVersion")));
    server.start();
    try {
      plane.redirectWebhooks(server.getAddress().getPort());
      plane.load("webhooks.yaml");
      try (ControlPlane fork = plane.fork()) {
        assertThatThrownBy(() -> fork.apply("{apiVersion: v1, kind: Secret, metadata: {name: a}}"))
            .hasMessageContaining("denied the request: no");
      }

      assertThatThrownBy(() -> plane.apply("{apiVersion: v1, kind: Secret, metadata: {name: a}}"))
          .hasMessageContaining("\"validate.example.com\" denied the request: no");
      plane.apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}");
      assertThat(client.configMaps().withName("a").get().getData()).containsEntry("by", "webhook");
      plane.apply("{apiVersion: example.com/v1, kind: Shop, metadata: {name: a}}");
      try (HttpReply reply = plane.send(HttpCall.get("/apis/example.com/v2/shops/a"))) {
        assertThat(reply.body())
            .asString(StandardCharsets.UTF_8)
            .contains("\"apiVersion\":\"example.com/v2\"");
      }
    } finally {
      server.stop(0);
    }
  }

  /// @param fields returns the fields of the response to a review, besides its `uid`
  private static void serve(
      HttpsServer server, String path, Function<GenericKubernetesResource, String> fields) {
    server.createContext(
        path,
        exchange -> {
          GenericKubernetesResource review =
              JSON.unmarshal(exchange.getRequestBody(), GenericKubernetesResource.class);
          byte[] body =
              "{\"apiVersion\": \"%s\", \"kind\": \"%s\", \"response\": {\"uid\": \"%s\", %s}}"
                  .formatted(
                      review.getApiVersion(),
                      review.getKind(),
                      review.<String>get("request", "uid"),
                      fields.apply(review))
                  .getBytes(StandardCharsets.UTF_8);
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
  }

  @Test
  void redirectingNothingFails(ControlPlane plane) {
    assertThatThrownBy(() -> plane.redirectWebhooks(9443)).hasMessageContaining("load them before");
    plane.load("webhooks.yaml");
    assertThatThrownBy(() -> plane.redirectWebhooks("system/webhook", 9443))
        .hasMessageEndingWith("did you mean \"system/webhooks\"?");
  }

  @Test
  void theCertificateIsWrittenLikeAMountedSecret(ControlPlane plane, @TempDir Path directory)
      throws Exception {
    plane.webhookCertificate().writeTo(directory);
    assertThat(directory.resolve("tls.crt"))
        .hasContent(plane.webhookCertificate().certificatePem());
    assertThat(directory.resolve("tls.key")).content().startsWith("-----BEGIN PRIVATE KEY-----");
  }
}
