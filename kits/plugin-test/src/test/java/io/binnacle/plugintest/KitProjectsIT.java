package io.binnacle.plugintest;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.ExampleBuild;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.distribution.server.Walkthrough;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A user who has an installation of Binnacle and no clone: Maven finds no artifact of Binnacle
/// except in the project itself.
class KitProjectsIT {
  @TempDir static Path work;

  private static final Map<String, String> ENVIRONMENT = new HashMap<>(System.getenv());

  @BeforeAll
  static void install() throws IOException {
    Path home = Files.createDirectories(work.resolve("installation/lib/binnacle"));
    Path bin = Files.createDirectories(work.resolve("installation/bin"));
    Path jar = Files.copy(JarServer.jar(), home.resolve("binnacle.jar"));
    Files.copy(
        JarServer.jar().resolveSibling("binnacle-kits.zip"), home.resolve("binnacle-kits.zip"));
    Path javaHome = Path.of(System.getProperty("java.home"));
    Path command =
        Files.writeString(
            bin.resolve("binnacle"),
            "#!/bin/sh\nexec '%s/bin/java' -jar '%s' \"$@\"\n".formatted(javaHome, jar));
    assertThat(command.toFile().setExecutable(true)).isTrue();
    Files.write(
        Files.createDirectory(work.resolve(".mvn")).resolve("maven.config"),
        ExampleBuild.optionsWithoutBinnacle(work));
    ENVIRONMENT.put(
        "PATH", bin + ":" + ExampleBuild.maven().getParent() + ":" + System.getenv("PATH"));
    ENVIRONMENT.put("JAVA_HOME", javaHome.toString());
    ENVIRONMENT.merge(
        "JAVA_TOOL_OPTIONS",
        String.join(" ", JarServer.SHORT_LIVED),
        (given, ours) -> given + " " + ours);
    ENVIRONMENT.put("XDG_CACHE_HOME", work.resolve("cache").toString());
  }

  private static Walkthrough userIn(String directory) throws IOException {
    return Walkthrough.withInstalledCommand(
        Files.createDirectory(work.resolve(directory)), List.of(), ENVIRONMENT);
  }

  @Test
  @Tag(Tier.FULL)
  void aNewPluginPassesItsTest() throws Exception {
    try (Walkthrough user = userIn("new")) {
      user.run(
          "binnacle kit plugin limits && mvn -f limits package",
          "…Tests run: 3, Failures: 0…\n…BUILD SUCCESS");
      user.run(
          "binnacle plugins --plugins-dir limits/target/plugins",
          "limits …admission/replica-limit…");

      user.run("binnacle kit plugin limits", "…limits exists; remove it…");
      user.run("binnacle kit plugin 'My Plugin'", "…cannot be the name of a plugin…");
      user.run("binnacle kit example ../maven", "…choose one of backup-api, …");
    }
  }

  @Test
  @Tag(Tier.FULL)
  void theExampleOfAnApiPassesItsTests() throws Exception {
    try (Walkthrough user = userIn("example")) {
      user.run(
          "binnacle kit example backup-api && mvn -f backup-api test",
          "…Tests run: 5, Failures: 0…\n…BUILD SUCCESS");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"guides/plugin-apis.md", "getting-started/java-tests.md"})
  @Tag(Tier.LONG)
  @Tag(Suite.DOCS)
  void aPageWorksAsWritten(String page) throws Exception {
    try (Walkthrough user = userIn(page.replace('/', '-'))) {
      user.follow(Files.readString(Checkout.resolve("docs/" + page)));
    }
  }
}
