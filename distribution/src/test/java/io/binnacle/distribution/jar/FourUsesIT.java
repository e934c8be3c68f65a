package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.JDBC;

/// One short test of the built jar for each way to use it. The full tier has the details.
@Tag(Tier.ESSENTIAL)
class FourUsesIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
  private static final Pattern JAVA_BLOCK = Pattern.compile("(?s)```java\n(.*?)```");

  @TempDir Path folder;

  private static String deployment(int replicas) {
    return """
        {"metadata": {"name": "web"},
         "spec": {"replicas": %d, "selector": {"matchLabels": {"app": "web"}},
                  "template": {"metadata": {"labels": {"app": "web"}},
                               "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}}
        """
        .formatted(replicas);
  }

  @Test
  void devModeRunsADeployment() throws Exception {
    try (JarProcess server =
            JarProcess.start(JarProcess.java(), folder, Map.of(), "--secure-port=0");
        AdminClient admin = server.admin()) {
      assertThat(admin.post(DEPLOYMENTS, deployment(2)).statusCode()).isEqualTo(201);

      eventually(() -> admin.get(DEPLOYMENTS + "/web").body().contains("\"readyReplicas\":2"));
    }
  }

  @Test
  void aClusterKeepsAWriteWhenItsServerIsKilled() throws Exception {
    try (Served cluster = Arrangement.follower().start(folder)) {
      try (AdminClient admin = AdminClient.of(cluster.kubeconfig())) {
        assertThat(admin.post(CONFIG_MAPS, "{\"metadata\":{\"name\":\"a\"}}").statusCode())
            .isEqualTo(201);
      }

      cluster.kill();

      try (AdminClient other = AdminClient.of(cluster.kubeconfig())) {
        eventually(() -> other.get(CONFIG_MAPS + "/a").statusCode() == 200);
      }
    }
  }

  @Test
  void aPluginJarInAFolderReplacesTheStore() throws Exception {

    Path plugin = Files.createDirectories(folder.resolve("plugins/sqlite-store"));
    Path driver = Path.of(JDBC.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Files.copy(driver, plugin.resolve("driver.jar"));
    Path sources = Checkout.resolve("examples/sqlite-store/src/main/java");
    String code =
        Files.readString(sources.resolve("io/binnacle/examples/sqlite/SqlitePlugin.java"));
    new SourcePlugin(
            "sqlite-store",
            "1.0",
            "2.0",
            "io.binnacle.examples.sqlite.SqlitePlugin",
            code,
            Map.of())
        .write(plugin.resolve("store.jar"), folder, sources, driver);

    try (JarProcess server = JarProcess.ready(folder, "--plugins-dir=plugins", "--store=sqlite");
        AdminClient admin = server.admin()) {
      assertThat(admin.post(CONFIG_MAPS, "{\"metadata\":{\"name\":\"a\"}}").statusCode())
          .isEqualTo(201);

      assertThat(admin.get("/binnacle/status").body()).contains("\"sqlite\"");
      assertThat(folder.resolve("data/store/store.db")).isNotEmptyFile();
    }
  }

  @Test
  void aPluginThatIsCompiledAgainstTheJarRejectsARequest() throws Exception {
    buildPluginOfQuickStart(Files.createDirectory(folder.resolve("plugins")).resolve("limit.jar"));

    try (JarProcess server =
            JarProcess.ready(
                folder,
                "--store=memory",
                "--plugins-dir=plugins",
                "--enable-admission-plugins=replica-limit");
        AdminClient admin = server.admin()) {
      assertThat(admin.post(DEPLOYMENTS, deployment(11)).body()).contains("the limit is 10");
      assertThat(admin.post(DEPLOYMENTS, deployment(10)).statusCode()).isEqualTo(201);
    }
  }

  private void buildPluginOfQuickStart(Path jar) throws IOException {
    String page = Files.readString(Checkout.resolve("docs/getting-started/plugin.md"));
    String code = JAVA_BLOCK.matcher(page).results().findFirst().orElseThrow().group(1);
    new SourcePlugin(
            "replica-limit", "1.0", "1.0", "com.example.ReplicaLimitPlugin", code, Map.of())
        .write(jar, folder);
  }
}
