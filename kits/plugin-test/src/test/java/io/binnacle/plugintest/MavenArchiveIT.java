package io.binnacle.plugintest;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The release asset with the Maven artifacts, which no public repository has.
@Tag(Tier.FULL)
class MavenArchiveIT {
  /// One of Binnacle's artifacts, unless only tests use it, as they do `test-support`.
  private static final Pattern DEPENDENCY =
      Pattern.compile(
          "<dependency>\\s*<groupId>io.binnacle</groupId>\\s*<artifactId>(?!test-support)([\\w-]+)"
              + "</artifactId>(?:(?!<scope>test).)*?</dependency>",
          Pattern.DOTALL);

  @TempDir Path folder;

  @Test
  void hasThePublishedArtifactsAndAllThatTheyDependOn() throws Exception {
    String script = "\"$0\" maven.tgz && tar -xvzf maven.tgz";
    String tool = Checkout.resolve("testing/build-tools/maven-archive").toString();
    ProcessResult result =
        ProcessResult.of(
            List.of("sh", "-c", script, tool), folder, Map.of(), "", Duration.ofMinutes(5));
    assertThat(result.status()).as(result.err()).isZero();

    List<String> artifacts =
        result
            .out()
            .lines()
            .filter(file -> file.endsWith(".jar"))
            .map(f -> f.split("/", -1)[2])
            .toList();
    assertThat(artifacts)
        .contains(
            "spi", "views", "spi-tck", "engine-tck", "embedded", "binnacle-test", "plugin-test");
    StringBuilder poms = new StringBuilder();
    for (String file : result.out().lines().filter(name -> name.endsWith(".pom")).toList()) {
      if (!file.startsWith("io/binnacle/binnacle/")) {
        poms.append(Files.readString(folder.resolve(file)));
      }
    }
    assertThat(DEPENDENCY.matcher(poms).results().map(match -> match.group(1)))
        .contains("apimachinery")
        .isSubsetOf(artifacts);
  }
}
