package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.spi.SpiVersion;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `dev --watch-plugins`, while an author edits the plugin of the tutorial.
@Tag(Tier.FULL)
class WatchPluginsIT {
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
  private static final String FIVE_REPLICAS =
      """
      {"metadata": {"name": "web"}, "spec": {"replicas": 5, "selector": {"matchLabels": {"a": "b"}},
       "template": {"metadata": {"labels": {"a": "b"}},
                    "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}}
      """;
  private static final String[] FLAGS = {
    "--watch-plugins", "--plugins-dir=plugins", "--enable-admission-plugins=replica-limit"
  };

  @TempDir Path folder;

  /// Returns the tutorial's jar, with another expression for the limit.
  private byte[] jarWithLimit(String limit) throws IOException {
    String source =
        Files.readString(Checkout.resolve("docs/getting-started/plugin.md"))
            .replaceFirst("(?s).*?```java\n(.*?)```.*", "$1")
            .replace("config.maxReplicas()", limit);
    Path work = Files.createTempDirectory(folder, "build");
    Path classes = work.resolve("classes");
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.writeString(services.resolve("io.binnacle.spi.Plugin"), "com.example.ReplicaLimitPlugin");
    Path manifest =
        Files.writeString(
            work.resolve("manifest"),
            "Binnacle-Plugin: replica-limit\nBinnacle-Spi: " + SpiVersion.CURRENT + "\n");
    Path file = Files.writeString(work.resolve("ReplicaLimitPlugin.java"), source);
    run("javac", "-proc:none", "-cp", JarServer.jar(), "-d", classes, file);
    run("jar", "-cfm", work.resolve("plugin.jar"), manifest, "-C", classes, ".");
    return Files.readAllBytes(work.resolve("plugin.jar"));
  }

  private static void run(String tool, Object... arguments) {
    String[] words = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, words))
        .isZero();
  }

  private void install(byte[] jar) throws IOException {
    Files.write(Files.createDirectories(folder.resolve("plugins")).resolve("limit.jar"), jar);
  }

  /// Waits for the second ready line, which must have the port and the kubeconfig of the first.
  private static void awaitRestart(JarProcess server) throws Exception {
    eventually(Duration.ofMinutes(3), () -> server.printed().lines().count() == 2);
    assertThat(server.printed().lines()).containsOnly(server.readyLine().group());
  }

  @Test
  void brokenJarsAreOutlastedAndTheDataStays() throws Exception {
    install(jarWithLimit("7"));
    try (JarProcess server = JarProcess.ready(folder, FLAGS);
        AdminClient admin = server.admin()) {
      assertThat(admin.post(DEPLOYMENTS, FIVE_REPLICAS).statusCode()).isEqualTo(201);

      byte[] stricter = jarWithLimit("3");
      install(Arrays.copyOf(stricter, stricter.length / 2));
      eventually(() -> server.complaints().contains("cannot be read as a jar"));
      assertThat(admin.get(DEPLOYMENTS + "/web").statusCode()).isEqualTo(200);

      install(jarWithLimit("Integer.parseInt(\"a bug\")"));
      eventually(
          Duration.ofMinutes(3),
          () -> server.complaints().contains("starts again when a plugin changes"));
      assertThat(server.complaints()).contains("a bug");

      install(stricter);
      awaitRestart(server);
      assertThat(admin.get(DEPLOYMENTS + "/web").statusCode()).isEqualTo(200);
      assertThat(admin.post(DEPLOYMENTS, FIVE_REPLICAS).body()).contains("the limit is 3");
      assertThat(server.stop()).isZero();
    }
  }

  @Test
  void anEphemeralServerStartsEmptyAndLeavesNoFiles() throws Exception {
    install(jarWithLimit("7"));
    String[] arguments =
        Stream.concat(Stream.of("dev", "--ephemeral", "--secure-port=0"), Stream.of(FLAGS))
            .toArray(String[]::new);
    try (JarProcess server = JarProcess.start(JarProcess.java(), folder, Map.of(), arguments)) {
      try (AdminClient admin = server.admin()) {
        assertThat(admin.post(DEPLOYMENTS, FIVE_REPLICAS).statusCode()).isEqualTo(201);
      }
      install(jarWithLimit("8"));
      awaitRestart(server);
      try (AdminClient admin = server.admin()) {
        assertThat(admin.get(DEPLOYMENTS + "/web").statusCode()).isEqualTo(404);
      }
      assertThat(server.stop()).isZero();
      assertThat(server.kubeconfig().resolveSibling("..").normalize()).doesNotExist();
    }
  }
}
