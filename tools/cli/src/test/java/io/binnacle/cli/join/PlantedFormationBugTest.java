package io.binnacle.cli.join;

import org.junit.jupiter.params.provider.EnumSource;
import java.io.IOException;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.ParameterizedTest;
import java.nio.file.Path;
import io.binnacle.testing.SourcePatch;
import java.util.stream.Stream;
import io.binnacle.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import static org.assertj.core.api.Assertions.assertThat;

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
