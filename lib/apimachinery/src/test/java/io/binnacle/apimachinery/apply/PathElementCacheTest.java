package io.binnacle.apimachinery.apply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PathElementCacheTest {
  @Test
  void aClientWithManyNamesDoesNotKeepOthersOut() throws Exception {
    for (int i = 0; i < 20_000; i++) {
      var _ = PathElementCache.get("f:name-" + i);
    }
    assertThat(PathElementCache.get("f:replicas")).isSameAs(PathElementCache.get("f:replicas"));
  }
}
