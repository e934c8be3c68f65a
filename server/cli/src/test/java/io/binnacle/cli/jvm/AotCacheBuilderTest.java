package io.binnacle.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AotCacheBuilderTest {
  @Test
  void methodsOfShortLivedServersAreRecordedOnlyWhereAProcessorIsFreeToCompileThem() {
    assertThat(AotCacheBuilder.recordsMethods(/* isShortLived= */ true, 2)).isFalse();
    assertThat(AotCacheBuilder.recordsMethods(/* isShortLived= */ true, 4)).isTrue();
    assertThat(AotCacheBuilder.recordsMethods(/* isShortLived= */ false, 2)).isTrue();
  }
}
