package io.binnacle.apimachinery.apply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StepCacheTest {
  @Test
  void keepsCachingAfterManyNames() throws Exception {
    for (int i = 0; i < 20_000; i++) {
      var _ = StepCache.decode("f:name-" + i);
    }
    assertThat(StepCache.decode("f:replicas")).isSameAs(StepCache.decode("f:replicas"));
  }
}
