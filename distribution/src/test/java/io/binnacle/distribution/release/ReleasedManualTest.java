package io.binnacle.distribution.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.cli.ServerHere;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What the manual of the last release shows still works, unless the changelog lists it as removed.
@Tag(Tier.FULL)
class ReleasedManualTest {
  private static final String RELEASE = "1678a633";

  @TempDir private Path folder;

  static Stream<String> commands() throws Exception {
    return Files.readAllLines(sample("commands.txt")).stream();
  }

  private static Path sample(String name) throws Exception {
    return Path.of(EarlierDataTest.resource(RELEASE + "/" + name).toURI());
  }

  /// @param line a command, and then all flags with which the manual shows it
  @ParameterizedTest
  @MethodSource("commands")
  void theCommandHasItsFlags(String line) throws Exception {
    String command = line.replaceFirst(" -.*", "");
    String removed = removedSinceTheRelease();
    if (!removed.contains("`binnacle " + command + "`")) {
      String help = ServerHere.run((command + " --help-all").split(" ", -1));
      assertThat(help).contains("binnacle " + command);
      assertThat(line.split(" ", -1))
          .filteredOn(word -> word.startsWith("-") && !removed.contains("`" + word + "`"))
          .isSubsetOf(help.split("[^a-z0-9-]+", -1));
    }
  }

  /// Returns the list "Removed" of the changelog's first version.
  private static String removedSinceTheRelease() throws IOException {
    String newest = Files.readString(Checkout.resolve("CHANGELOG.md")).split("\n## ", -1)[1];
    return Stream.of(newest.split("\n### ", -1))
        .filter(section -> section.startsWith("Removed\n"))
        .collect(Collectors.joining());
  }

  @Test
  void thePluginOfTheTutorialWorksWithoutARebuild() throws Exception {
    Path configuration =
        Files.writeString(
            folder.resolve("binnacle.yaml"),
            """
            enable-admission-plugins: [replica-limit]
            admission:
              replica-limit:
                max-replicas: 3
            """);
    try (ServerHere server =
        ServerHere.start(
            folder.resolve("data"),
            "--ephemeral",
            "--config=" + configuration,
            "--plugins-dir=" + sample("plugins"))) {
      String deployments = "/apis/apps/v1/namespaces/default/deployments";
      assertThat(server.admin().post(deployments, deployment(4)).message())
          .contains("4 replicas are too many: the limit is 3");
      assertThat(server.admin().post(deployments, deployment(3)).status()).isEqualTo(201);
    }
  }

  private static ObjectValue deployment(int replicas) throws Exception {
    String json =
        """
        {"metadata": {"name": "web"},
         "spec": {"replicas": %d, "selector": {"matchLabels": {"app": "web"}},
           "template": {"metadata": {"labels": {"app": "web"}},
             "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}}
        """
            .formatted(replicas);
    return (ObjectValue) JsonReader.read(json.getBytes(StandardCharsets.UTF_8));
  }
}
