package io.binnacle.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cluster.upgrade.CompatibilityFindings.Cause;
import io.binnacle.cluster.upgrade.CompatibilityFindings.Effect;
import io.binnacle.spi.model.ObjectKey;
import org.junit.jupiter.api.Test;

class CompatibilityFindingsTest {
  @Test
  void theNamesAreLimitedForEachCauseAndInTotal() {
    CompatibilityFindings part = new CompatibilityFindings();
    for (char field = 'a'; field <= 'k'; field++) {
      Cause cause = new Cause(Effect.FIELD_DISABLED, "pods", String.valueOf(field), "");
      for (int i = 0; i < 1001; i++) {
        part.add(cause, new ObjectKey("default", "pod-" + i));
      }
    }
    CompatibilityFindings all = new CompatibilityFindings();
    all.addAll(part.toJson());

    assertThat(all.toJson().objects("findings"))
        .allSatisfy(finding -> assertThat(finding.integer("count")).contains(1001L))
        .extracting(finding -> finding.texts("examples").size())
        .containsExactly(1000, 1000, 1000, 1000, 1000, 1000, 1000, 1000, 1000, 1000, 5);
  }
}
