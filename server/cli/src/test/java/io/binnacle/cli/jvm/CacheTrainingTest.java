package io.binnacle.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CacheTrainingTest {
  @Test
  void methodsAreRecordedOnlyWhereAProcessorIsFreeToCompileThem() {
    assertThat(CacheTraining.shortLivedOptions(2))
        .containsSubsequence("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTRecordTraining");
    assertThat(CacheTraining.shortLivedOptions(4))
        .containsExactly("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
  }
}
