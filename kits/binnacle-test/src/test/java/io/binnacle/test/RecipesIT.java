package io.binnacle.test;

import io.binnacle.distribution.server.ExampleBuild;
import io.binnacle.distribution.server.Walkthrough;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Follows the README of each example for another test library word for word.
@Tag(Tier.LONG)
@Tag(Suite.DOCS)
class RecipesIT {
  @TempDir static Path work;

  /// Replaces `mvn install`: Maven uses these options in every directory below this one.
  @BeforeAll
  static void installTestKit() throws IOException {
    Files.write(
        Files.createDirectory(work.resolve(".mvn")).resolve("maven.config"),
        ExampleBuild.options(work, "lib/embedded", "distribution/launcher", "kits/binnacle-test"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"java-operator-sdk", "junit6", "kube-api-test"})
  void theTestsOfTheExamplePass(String example) throws Exception {
    Path project = work.resolve(example);
    ExampleBuild.copy(Checkout.resolve("examples").resolve(example), project);
    try (var reader = new Walkthrough(project)) {
      reader.follow(Files.readString(project.resolve("README.md")));
    }
  }
}
