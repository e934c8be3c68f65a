package io.binnacle.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TokenCacheKeyTest {
  @Test
  void differentTokensAndAudiencesHaveDifferentKeys() {
    assertThat(
            List.of(
                TokenCacheKey.of("t", List.of()),
                TokenCacheKey.of("t", List.of("")),
                TokenCacheKey.of("t", List.of("a")),
                TokenCacheKey.of("t", List.of("a", "b")),
                TokenCacheKey.of("t", List.of("ab")),
                TokenCacheKey.of("t", List.of("a\0b")),
                TokenCacheKey.of("ta", List.of()),
                TokenCacheKey.of("t\0a", List.of()),
                TokenCacheKey.of("t\0a", List.of("b")),
                TokenCacheKey.of("t\0\0\0\1a", List.of())))
        .doesNotHaveDuplicates();
  }

  @Test
  void theOrderOfAudiencesDoesNotMatter() {
    assertThat(TokenCacheKey.of("t", List.of("a", "b")))
        .isEqualTo(TokenCacheKey.of("t", List.of("b", "a")));
  }
}
