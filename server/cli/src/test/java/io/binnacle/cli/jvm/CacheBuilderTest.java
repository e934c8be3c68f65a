package io.binnacle.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CacheBuilderTest {
  @Test
  void methodsOfShortLivedServersAreRecordedOnlyWhereAProcessorIsFreeToCompileThem() {
    assertThat(CacheBuilder.recordsMethods(/* isShortLived= */ true, 2)).isFalse();
    assertThat(CacheBuilder.recordsMethods(/* isShortLived= */ true, 4)).isTrue();
    assertThat(CacheBuilder.recordsMethods(/* isShortLived= */ false, 2)).isTrue();
  }
}
