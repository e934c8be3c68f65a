package io.binnacle.cli.jvm;

import static java.util.stream.Collectors.joining;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ClientException;
import io.binnacle.launcher.Launcher;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// The main class of the process whose JVM writes the AOT cache. It starts a server and sends it
/// the usual requests of test suites and `kubectl`, so that the JVM records which classes and
/// methods are used, and how often.
public final class TrainingRun {
  private static final long LIMIT_MINUTES = 10;
  private static final long POLL_MILLIS = 20;

  private static final String CORE = "/api/v1/namespaces/default/";
  private static final String APPS = "/apis/apps/v1/namespaces/default/deployments";
  private static final String DEFINITIONS =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

  private static final String CONFIG_MAP =
      """
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "map-%d",
        "labels": {"app": "web"}}, "data": {"key": "value", "round": "%<d"}}
      """;

  private static final String DEPLOYMENT =
      """
      {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web-%d"},
        "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}}, "template": {
          "metadata": {"labels": {"app": "web"}},
          "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}}
      """;

  /// Schemas are large: most define hundreds of properties.
  private static final int PROPERTIES = 300;

  private TrainingRun() {}

  /// @param arguments a directory for the server's data, which is created; how many times requests
  ///   are repeated; further flags of the server
  public static void main(String[] arguments) throws Exception {
    Path data = Path.of(arguments[0]);
    int rounds = Integer.parseInt(arguments[1]);
    Thread.ofPlatform().daemon().start(TrainingRun::haltAfterLimit);
    Thread.ofPlatform()
        .daemon()
        .start(() -> sendRequestsAndExit(data.resolve("admin.kubeconfig"), rounds));
    // The user's plugins shall not run here: a controller may change things outside the cluster.
    Path plugins = Files.createDirectories(data.resolveSibling("no-plugins"));
    List<String> command =
        new ArrayList<>(
            List.of("dev", "--secure-port=0", "--data-dir=" + data, "--plugins-dir=" + plugins));
    command.addAll(List.of(arguments).subList(2, arguments.length));
    Launcher.main(command.toArray(String[]::new));
  }

  private static void haltAfterLimit() {
    try {
      TimeUnit.MINUTES.sleep(LIMIT_MINUTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    System.err.println("the training did not finish in " + LIMIT_MINUTES + " minutes");
    Runtime.getRuntime().halt(1);
  }

  /// Sends requests as soon as the server's kubeconfig exists, and then stops the server as a
  /// signal would.
  private static void sendRequestsAndExit(Path kubeconfig, int rounds) {
    try {
      while (Files.notExists(kubeconfig)) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
      try (ApiClient client = ApiClient.of(kubeconfig)) {
        sendRequests(client, rounds);
      }
    } catch (SpiException | IOException | InterruptedException | RuntimeException e) {
      System.err.println("the training requests failed: " + e);
      // A normal exit would write an incomplete cache.
      Runtime.getRuntime().halt(1);
    }
    System.exit(0);
  }

  private static void sendRequests(ApiClient client, int rounds)
      throws ClientException, IOException {
    for (String path : List.of("/api", "/apis", "/openapi/v2", "/openapi/v3", "/version")) {
      client.get(path);
    }
    String properties =
        IntStream.range(0, PROPERTIES).mapToObj(TrainingRun::property).collect(joining(","));
    try (InputStream events = client.stream(CORE + "configmaps?watch=true")) {
      for (int i = 0; i < rounds; i++) {
        create(client, CORE + "configmaps", CONFIG_MAP.formatted(i));
        if (i % 5 == 0) {
          create(client, CORE + "pods", pod(i));
          create(client, APPS, DEPLOYMENT.formatted(i));
          int number = i / 20;
          if (i % 20 == 0) {
            create(client, DEFINITIONS, definition(number, properties));
          }
          String boats = "/apis/example.com/v1/namespaces/default/boats" + number;
          create(client, boats, boat(number, i));
          change(client, CORE + "configmaps/map-" + i, CONFIG_MAP.formatted(i));
          change(client, APPS + "/web-" + i, DEPLOYMENT.formatted(i));
          client.get(CORE + "configmaps?limit=50");
          client.get(CORE + "pods?labelSelector=app%3Dweb");
          client.delete(CORE + "pods/pod-" + i);
        }
      }
      events.read();
    }
  }

  private static String definition(int number, String properties) {
    return """
    {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
      "metadata": {"name": "boats%1$d.example.com"}, "spec": {"group": "example.com",
        "scope": "Namespaced", "names": {"plural": "boats%1$d", "kind": "Boat%1$d"},
        "versions": [{"name": "v1", "served": true, "storage": true,
          "subresources": {"status": {}}, "schema": {"openAPIV3Schema": {"type": "object",
            "properties": {"spec": {"type": "object", "properties": {"sails": {"type": "integer",
              "default": 1, "x-kubernetes-validations": [{"rule": "self > 0"}]}, %2$s}},
              "status": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}}}]}}
    """
        .formatted(number, properties);
  }

  private static String property(int number) {
    return """
    "part%d": {"description": "A part of the boat.", "type": "object", "required": ["name"],
      "properties": {"name": {"type": "string", "minLength": 1, "pattern": "^[a-z]+$"},
        "state": {"type": "string", "enum": ["Old", "New"]},
        "weight": {"x-kubernetes-int-or-string": true, "anyOf": [{"type": "integer"},
          {"type": "string"}]},
        "labels": {"type": "object", "additionalProperties": {"type": "string"}},
        "ropes": {"type": "array", "x-kubernetes-list-type": "map",
          "x-kubernetes-list-map-keys": ["name"], "items": {"type": "object",
            "required": ["name"], "properties": {"name": {"type": "string"}}}}}}
    """
        .formatted(number);
  }

  private static String pod(int number) {
    return """
    {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "pod-%d", "labels": {"app": "web"}},
      "spec": {"containers": [{"name": "web", "image": "nginx", "ports": [{"containerPort": 80}],
        "env": [{"name": "A", "value": "b"}], "resources": {"requests": {"cpu": "100m"}}}]}}
    """
        .formatted(number);
  }

  private static String boat(int definition, int number) {
    return """
    {"apiVersion": "example.com/v1", "kind": "Boat%d", "metadata": {"name": "boat-%d"},
      "spec": {"sails": 3}}
    """
        .formatted(definition, number);
  }

  private static void create(ApiClient client, String path, String body) throws ClientException {
    client.send("POST", path, "application/json", body);
  }

  private static void change(ApiClient client, String path, String body) throws ClientException {
    client.send("PUT", path, "application/json", body);
    client.send(
        "PATCH",
        path,
        "application/merge-patch+json",
        "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}");
    client.send("PATCH", path + "?fieldManager=t&force=true", "application/apply-patch+yaml", body);
    client.get(path);
  }
}
