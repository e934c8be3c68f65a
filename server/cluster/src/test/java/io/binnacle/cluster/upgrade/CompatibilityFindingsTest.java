package io.binnacle.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cluster.upgrade.CompatibilityFindings.Cause;
import io.binnacle.cluster.upgrade.CompatibilityFindings.Effect;
import io.binnacle.spi.model.ObjectKey;
import org.junit.jupiter.api.Test;

class CompatibilityFindingsTest {
  @Test
  void onlyObjectsThatUsersCannotReadOrUpdateAreWarnings() {
    CompatibilityFindings part = new CompatibilityFindings();
    ObjectKey key = new ObjectKey("default", "a");
    part.add(new Cause(Effect.UPDATE_REJECTED, "pods", "spec.a", ""), key);
    part.add(new Cause(Effect.UPDATE_REJECTED, "pods", "spec.b", ""), key);
    part.add(new Cause(Effect.UPDATE_REJECTED, "services", "spec", ""), key);
    part.add(new Cause(Effect.UNREADABLE, "secrets", "", ""), key);
    part.add(new Cause(Effect.CREATE_REJECTED, "nodes", "spec", ""), key);
    part.add(new Cause(Effect.NOT_SERVED, "bundles", "", "").asSystem(), key);
    CompatibilityFindings all = new CompatibilityFindings();
    all.addAll(part.summary());

    assertThat(all.warnings())
        .extracting(PreflightFinding::message)
        .containsExactly(
            "secrets: cannot be decrypted or decoded", "pods, services: updates are rejected");
    assertThat(all.blockers("fix it"))
        .extracting(PreflightFinding::message)
        .containsExactly("secrets: cannot be decrypted or decoded; fix it");
  }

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
    all.addAll(part.summary());

    assertThat(all.summary().findings())
        .allSatisfy(finding -> assertThat(finding.count()).isEqualTo(1001))
        .extracting(finding -> finding.examples().size())
        .containsExactly(1000, 1000, 1000, 1000, 1000, 1000, 1000, 1000, 1000, 1000, 5);
  }
}
