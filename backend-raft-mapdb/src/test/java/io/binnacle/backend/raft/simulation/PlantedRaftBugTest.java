package io.binnacle.backend.raft.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.binnacle.testing.SourcePatch;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Shows that the [Search] works: without being given a schedule, it finds each [PlantedRaftBug].
class PlantedRaftBugTest {
  @ParameterizedTest
  @EnumSource
  void theSourceHasTheLinesThatABugReplaces(PlantedRaftBug bug) {
    assertThatCode(() -> SourcePatch.of(bug).patchedText()).doesNotThrowAnyException();
  }

  static Stream<PlantedRaftBug> selectedBugs() {
    return Stream.of(PlantedRaftBug.values()).filter(bug -> TestRun.current().includes(bug.name()));
  }

  @Tag(Tier.LONG)
  @Tag(Suite.PLANTED_BUGS)
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("selectedBugs")
  void theSearchFindsTheBug(PlantedRaftBug bug, @TempDir Path directory) throws Exception {
    SourcePatch.requireFound(bug, TestRun.current().seed(getClass()), directory);
  }
}
