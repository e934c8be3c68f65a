package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.ExampleBuild;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The example project, built with its tests as its author would.
@Tag(Tier.FULL)
class ExampleIT {
  @Test
  void theOperatorIsBuiltAndTested(@TempDir Path work) throws Exception {
    assertThat(
            ExampleBuild.jar(
                "website-operator-java",
                work,
                "lib/embedded",
                "distribution/launcher",
                "kits/binnacle-test"))
        .isNotEmptyFile();
    assertThat(work.resolve("website-operator-java/target/surefire-reports"))
        .isDirectoryContaining("glob:**WebsiteOperatorTest.txt");
  }
}
