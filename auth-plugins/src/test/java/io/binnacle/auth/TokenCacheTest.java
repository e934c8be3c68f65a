package io.binnacle.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TokenCacheTest {
  @Test
  void differentTokensAndAudiencesHaveDifferentKeys() {
    assertThat(
            List.of(
                TokenCache.key("t", List.of()),
                TokenCache.key("t", List.of("")),
                TokenCache.key("t", List.of("a")),
                TokenCache.key("t", List.of("a", "b")),
                TokenCache.key("t", List.of("ab")),
                TokenCache.key("t", List.of("a\0b")),
                TokenCache.key("ta", List.of()),
                TokenCache.key("t\0a", List.of()),
                TokenCache.key("t\0a", List.of("b")),
                TokenCache.key("t\0\0\0\1a", List.of())))
        .doesNotHaveDuplicates();
  }

  @Test
  void theOrderOfAudiencesDoesNotMatter() {
    assertThat(TokenCache.key("t", List.of("a", "b")))
        .isEqualTo(TokenCache.key("t", List.of("b", "a")));
  }
}
