package io.binnacle.cli.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.SourcePatch;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Shows that [OperatorMistakesTest] works: it notices the loss of each [PlantedFormationBug]'s
/// guard.
class PlantedFormationBugTest {
  @ParameterizedTest
  @EnumSource
  void theSourceHasTheLinesThatABugReplaces(PlantedFormationBug bug) throws IOException {
    assertThat(SourcePatch.of(bug).patchedText()).isNotEmpty();
  }

  static Stream<PlantedFormationBug> selectedBugs() {
    return Stream.of(PlantedFormationBug.values())
        .filter(bug -> TestRun.current().includes(bug.name()));
  }

  @Tag(Tier.LONG)
  @Tag(Suite.PLANTED_BUGS)
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("selectedBugs")
  void theSearchFindsTheBug(PlantedFormationBug bug, @TempDir Path directory) throws Exception {
    SourcePatch.requireFound(bug, TestRun.current().seed(getClass()), directory);
  }
}
