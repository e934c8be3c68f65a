package io.binnacle.test;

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

  private void follow(String page) throws Exception {
    try (var reader = new Walkthrough(Files.createDirectory(work.resolve("project")))) {
      reader.follow(Files.readString(Checkout.resolve(page)));
    }
  }
}
