package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.ExampleBuild;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.spi.SpiVersion;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The example plugins, built as strangers build theirs and dropped into the plugin folder.
@Tag(Tier.FULL)
class PluginFolderIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String MAIN_CLASS = "io/binnacle/examples/label/RequiredLabelPlugin.class";
  private static final String POLICY_CLASS = "io/binnacle/examples/label/RequiredLabel.class";

  private static final String[] SPI = {"spi", "kits/spi-tck"};

  @TempDir static Path work;
  private static Path requiredLabel;

  private static Path configMapCopier;

  @TempDir Path folder;

  @BeforeAll
  static void build() throws Exception {
    requiredLabel = ExampleBuild.jarWithoutTests("required-label", work, SPI);

    configMapCopier = ExampleBuild.jarWithoutTests("configmap-copier", work, SPI);
  }

  private Path drop(Path jar) throws Exception {
    Path plugins = Files.createDirectories(folder.resolve("plugins"));
    return Files.copy(jar, plugins.resolve(jar.getFileName()));
  }

  /// Drops the policy's jar under another name, with another manifest, and less a class.
  private void dropBroken(String name, String without, Consumer<Attributes> change)
      throws Exception {
    Path plugins = Files.createDirectories(folder.resolve("plugins"));
    try (JarFile jar = new JarFile(requiredLabel.toFile())) {
      Manifest manifest = new Manifest(jar.getManifest());
      change.accept(manifest.getMainAttributes());
      try (OutputStream file = Files.newOutputStream(plugins.resolve(name));
          JarOutputStream out = new JarOutputStream(file, manifest)) {
        for (JarEntry entry : Collections.list(jar.entries())) {
          if (!entry.getName().equals(JarFile.MANIFEST_NAME) && !entry.getName().equals(without)) {
            out.putNextEntry(new JarEntry(entry.getName()));
            try (InputStream content = jar.getInputStream(entry)) {
              content.transferTo(out);
            }
          }
        }
      }
    }
  }

  private void configure(String text) throws Exception {
    Files.writeString(folder.resolve("binnacle.yaml"), text);
  }

  private static String configMap(String name) {
    return """
    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s"}}
    """
        .formatted(name);
  }

  @Test
  void aPolicyThatIsDroppedInChangesAndRejectsObjects() throws Exception {
    drop(requiredLabel);
    configure(
        """
        plugins-dir: plugins
        enable-admission-plugins: [required-label]
        plugins:
          required-label: {label: team, usual: unassigned}
        """);
    try (JarProcess server =
            JarProcess.ready(folder, "--store", "memory", "--config", "binnacle.yaml");
        AdminClient admin = server.admin()) {
      HttpResponse<String> created = admin.post(CONFIG_MAPS, configMap("a"));
      assertThat(created.statusCode()).isEqualTo(201);
      assertThat(created.body()).contains("\"labels\":{\"team\":\"unassigned\"}");
      assertThat(created.headers().firstValue("Warning"))
          .get()
          .asString()
          .contains("label team was set");
    }
    configure(
        """
        plugins-dir: plugins
        enable-admission-plugins: [required-label]
        plugins:
          required-label: {label: team}
        """);
    try (JarProcess server =
            JarProcess.ready(folder, "--store", "memory", "--config", "binnacle.yaml");
        AdminClient admin = server.admin()) {
      HttpResponse<String> refused = admin.post(CONFIG_MAPS, configMap("b"));
      assertThat(refused.statusCode()).isEqualTo(403);
      assertThat(refused.body())
          .contains("the label team is required")
          .contains("\"kind\":\"Status\"");
    }
  }

  @Test
  void aControllerThatIsDroppedInReconciles() throws Exception {
    drop(configMapCopier);
    try (JarProcess server =
            JarProcess.ready(
                folder,
                "--ephemeral",
                "--plugins-dir",
                "plugins",
                "--controllers",
                "configmap-copier");
        AdminClient admin = server.admin()) {
      admin.post(
          CONFIG_MAPS,
          """
          {"metadata":{"name":"motd","labels":{"copy":"true"}},"data":{"text":"hello"}}
          """);
      String copy = "/api/v1/namespaces/kube-public/configmaps/motd";
      eventually(() -> admin.get(copy).body().contains("\"text\":\"hello\""));
      admin.send("DELETE", CONFIG_MAPS + "/motd", "application/json", "");
      eventually(() -> admin.get(copy).statusCode() == 404);
    }
  }

  @Test
  void usesThePluginFolderNextToTheJarByDefault() throws Exception {
    drop(requiredLabel);
    Path jar = Files.copy(JarServer.jar(), folder.resolve("binnacle.jar"));
    Process listing =
        new ProcessBuilder(JarProcess.java(), "-jar", jar.toString(), "plugins")
            .directory(work.toFile())
            .start();
    assertThat(new String(listing.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("admission/required-label");
    assertThat(listing.waitFor()).isZero();
  }

  @Test
  void brokenPluginsAreNamedAndPreventStartup() throws Exception {
    drop(requiredLabel);
    dropBroken(
        "missing-class.jar", POLICY_CLASS, main -> main.putValue("Binnacle-Plugin", "lacking"));
    dropBroken("missing-plugin.jar", MAIN_CLASS, main -> main.putValue("Binnacle-Plugin", "gone"));
    dropBroken("newer.jar", "", main -> main.putValue("Binnacle-Spi", "3.0"));
    dropBroken("x-twin.jar", "", main -> main.putValue("Binnacle-Plugin-Version", "2.0"));
    Files.writeString(folder.resolve("plugins/garbage.jar"), "no jar");
    ProcessResult listed = JarProcess.run(folder, "plugins", "--plugins-dir", "plugins");
    assertThat(listed.status()).isZero();
    assertThat(listed.out())
        .contains("not loaded: plugins/garbage.jar: cannot be read as a jar")
        .contains("not loaded: plugins/missing-plugin.jar: cannot be loaded")
        .contains(
            "not loaded: plugins/newer.jar: is built for SPI 3.0, but this server has SPI "
                + SpiVersion.CURRENT)
        .contains("not loaded: plugins/x-twin.jar: the plugin name \"required-label\" is taken by");
    ProcessResult server =
        JarProcess.run(folder, "--ephemeral", "--plugins-dir", "plugins", "--secure-port", "0");
    assertThat(server.errorLine()).contains("garbage.jar", "newer.jar", "x-twin.jar");
    assertThat(server.status()).isEqualTo(2);
  }

  @Test
  void aBrokenPluginThatTheConfigurationNeedsPreventsStartup() throws Exception {
    dropBroken("newer.jar", "", main -> main.putValue("Binnacle-Spi", "3.0"));
    configure(
        """
        plugins-dir: plugins
        enable-admission-plugins: [required-label]
        """);
    ProcessResult newer = JarProcess.run(folder, "--config", "binnacle.yaml", "--secure-port", "0");
    assertThat(newer.errorLine())
        .contains("cannot load a plugin", "newer.jar: is built for SPI 3.0");
    assertThat(newer.status()).isEqualTo(2);

    Files.delete(folder.resolve("plugins/newer.jar"));
    dropBroken("lacking.jar", POLICY_CLASS, main -> {});
    configure(
        """
        plugins-dir: plugins
        enable-admission-plugins: [required-label]
        plugins: {required-label: {label: team}}
        """);
    ProcessResult lacking =
        JarProcess.run(folder, "--config", "binnacle.yaml", "--secure-port", "0");
    assertThat(lacking.errorLine()).contains("required-label", "lacking.jar", "RequiredLabel");
    assertThat(lacking.status()).isEqualTo(2);
  }

  @Test
  void aBadConfigurationOfAPluginIsNamedByItsKey() throws Exception {
    drop(requiredLabel);
    configure(
        """
        plugins-dir: plugins
        enable-admission-plugins: [required-label]
        plugins: {required-label: {lable: team}}
        """);
    ProcessResult ended = JarProcess.run(folder, "--config", "binnacle.yaml", "--secure-port", "0");
    assertThat(ended.errorLine())
        .contains("plugins.required-label.lable: unknown key; did you mean \"label\"?");
    assertThat(ended.status()).isEqualTo(2);
  }
}
