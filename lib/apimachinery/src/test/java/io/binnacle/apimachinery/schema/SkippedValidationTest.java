package io.binnacle.apimachinery.schema;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class SkippedValidationTest {
  @Test
  void theBuildFailsAValidationThatMissesAnError() {
    assertThatThrownBy(
            () -> SkippedValidation.verified(List.of(), () -> List.of("missed")),
            "pom.xml sets VERIFY_SKIPPED_VALIDATION=true")
        .hasMessageEndingWith("returns [] instead of [missed]");
  }
}
