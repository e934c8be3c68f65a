package io.binnacle.servertests.access;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.servertests.fuzz.FuzzedServer;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A whole server in this JVM, asked as users with roles of their own.
final class Api implements AutoCloseable {
  static final String ADMIN = "";

  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";

  private final FuzzedServer server;

  Api(Path directory) throws Exception {
    server = new FuzzedServer(directory);
  }

  /// What came back.
  record Answer(int code, ObjectValue body) {
    String message() {
      return body.text("message").orElse("");
    }
  }

  /// The ways to write an object that is there.
  enum Way {
    PUT("application/json"),
    JSON_PATCH("application/json-patch+json"),
    MERGE_PATCH("application/merge-patch+json"),
    STRATEGIC_MERGE_PATCH("application/strategic-merge-patch+json"),
    APPLY("application/apply-patch+yaml");

    private final String type;

    Way(String type) {
      this.type = type;
    }

    private String body(ObjectValue stored, String member, String json) {
      return switch (this) {
        case PUT -> JsonWriter.text(stored.with(member, read(json)));
        case JSON_PATCH ->
            "[{\"op\": \"add\", \"path\": \"/%s\", \"value\": %s}]".formatted(member, json);
        case MERGE_PATCH, STRATEGIC_MERGE_PATCH -> "{\"%s\": %s}".formatted(member, json);
        case APPLY ->
            "{\"apiVersion\": \"%s\", \"kind\": \"%s\", \"%s\": %s}"
                .formatted(
                    stored.text("apiVersion").orElseThrow(),
                    stored.text("kind").orElseThrow(),
                    member,
                    json);
      };
    }
  }

  /// Gives a user a role of his own.
  ///
  /// @param rules of the role, in JSON
  void allow(String user, String rules) {
    create(
        ADMIN,
        RBAC + "clusterroles",
        "{\"metadata\": {\"name\": \"%s\"}, \"rules\": [%s]}".formatted(user, rules));
    create(
        ADMIN,
        RBAC + "clusterrolebindings",
        """
        {"metadata": {"name": "%1$s"},
         "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "%1$s"},
         "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "%1$s"}]}
        """
            .formatted(user));
  }

  Answer create(String user, String path, String body) {
    return send(user, "POST", path, "application/json", body);
  }

  Answer get(String path) {
    return send(ADMIN, "GET", path, "application/json", "");
  }

  Answer apply(String user, String path, String body) {
    return send(user, "PATCH", path, Way.APPLY.type, body);
  }

  /// Sets a member of an object.
  ///
  /// @param part the subresource with its slash; empty for the object itself
  Answer set(String user, Way way, String path, String part, String member, String json) {
    String body = way.body(get(path).body(), member, json);
    return send(user, way == Way.PUT ? "PUT" : "PATCH", path + part, way.type, body);
  }

  private Answer send(String user, String method, String path, String type, String body) {
    Map<String, List<String>> headers = new HashMap<>();
    headers.put("content-type", List.of(type));
    headers.put("accept", List.of("application/json"));
    if (!user.isEmpty()) {
      headers.put("impersonate-user", List.of(user));
    }
    boolean applied = type.equals(Way.APPLY.type);
    Response response =
        server.handle(
            new RawRequest(
                method,
                path,
                applied ? Query.parse("force=true&fieldManager=" + user) : Query.none(),
                new Headers(headers),
                () -> body.getBytes(StandardCharsets.UTF_8),
                InetAddress.getLoopbackAddress(),
                List.of()));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(((Response.Content) response).body().toArray());
    return new Answer(response.status(), JsonReader.readStored(bytes.toByteArray()));
  }

  private static Value read(String json) {
    byte[] object = "{\"value\": %s}".formatted(json).getBytes(StandardCharsets.UTF_8);
    return JsonReader.readStored(object).get("value").orElseThrow();
  }

  @Override
  public void close() {
    server.close();
  }
}
