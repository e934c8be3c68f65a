package io.binnacle.controllers.serviceaccount;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.serviceaccount.LegacyTokenUse.Verdict;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LegacyTokenUseTest {
  private static final String LEGACY = "{\"kubernetes.io/serviceaccount/secret.name\":\"a\"}";
  private static final LegacyTokenUse USE =
      new LegacyTokenUse(Instant.parse("2026-06-01T12:00:00Z"), Duration.ofDays(365));

  private static ObjectValue secret(String created, String labels, String claims) {
    String token =
        "e30."
            + Base64.getUrlEncoder().encodeToString(claims.getBytes(StandardCharsets.UTF_8))
            + ".x";
    return TestCluster.parse(
        "{metadata: {name: a, creationTimestamp: \"%sT00:00:00Z\", labels: {%s}}, data: {token: %s}}"
            .formatted(
                created,
                labels,
                Base64.getEncoder().encodeToString(token.getBytes(StandardCharsets.UTF_8))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2025-06-02 |            |            | KEEP
          2025-05-31 |            |            | INVALIDATE
          2020-01-01 | 2025-06-01 |            | KEEP
          2020-01-01 | 2025-05-31 |            | INVALIDATE
          2020-01-01 | last week  |            | KEEP
          2020-01-01 |            | 2025-06-01 | KEEP
          2020-01-01 |            | 2025-05-31 | DELETE
          2020-01-01 |            | last week  | INVALIDATE
          """)
  void dependsOnTheLastUse(String created, String lastUsed, String invalidSince, Verdict verdict) {
    String labels =
        (lastUsed == null ? "" : "kubernetes.io/legacy-token-last-used: \"" + lastUsed + "\", ")
            + (invalidSince == null
                ? ""
                : "kubernetes.io/legacy-token-invalid-since: \"" + invalidSince + "\"");
    assertThat(USE.verdictOn(Secret.of(secret(created, labels, LEGACY)))).isEqualTo(verdict);
  }

  @Test
  void keepsTokensWhoseUseIsNotTracked() {
    assertThat(USE.verdictOn(Secret.of(secret("2020-01-01", "", "{\"kubernetes.io\":{}}"))))
        .isEqualTo(Verdict.KEEP);
  }
}
