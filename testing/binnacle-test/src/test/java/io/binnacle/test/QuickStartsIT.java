package io.binnacle.test;

import io.binnacle.distribution.server.ExampleBuild;
import io.binnacle.distribution.server.Walkthrough;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows the quick starts for operator tests word for word.
@Tag(Tier.LONG)
@Tag(Suite.DOCS)
class QuickStartsIT {
  @TempDir Path work;

  @Test
  void go() throws Exception {
    follow("docs/getting-started/go-tests.md");
  }

  @Test
  void java() throws Exception {
    // Replaces `mvn install`: Maven uses these options in every directory below this one.
    Files.write(
        Files.createDirectory(work.resolve(".mvn")).resolve("maven.config"),
        ExampleBuild.options(
            work, "lib/embedded", "distribution/launcher", "testing/binnacle-test"));

    follow("docs/getting-started/java-tests.md");
  }

  private void follow(String page) throws Exception {
    try (var reader = new Walkthrough(Files.createDirectory(work.resolve("project")))) {
      reader.follow(Files.readString(Checkout.resolve(page)));
    }
  }
}
