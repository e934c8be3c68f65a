package io.binnacle.backend.raft.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClusterIdsTest {
  private static final UUID FIRST = UUID.fromString("01234567-89ab-4def-bfff-ffffffffffff");

  @Test
  void aClusterSupersedesAllBeforeItAndNoOther() {
    UUID second = ClusterIds.successorOf(FIRST);
    UUID sibling = ClusterIds.successorOf(FIRST);
    UUID third = ClusterIds.successorOf(second);

    assertThat(ClusterIds.supersedes(second, FIRST)).isTrue();
    assertThat(ClusterIds.supersedes(third, FIRST)).isTrue();
    assertThat(ClusterIds.supersedes(third, second)).isTrue();

    assertThat(ClusterIds.supersedes(FIRST, second)).isFalse();
    assertThat(ClusterIds.supersedes(second, second)).isFalse();
    assertThat(sibling).isNotEqualTo(second);
    assertThat(ClusterIds.supersedes(second, sibling)).isFalse();
    assertThat(ClusterIds.supersedes(third, UUID.randomUUID())).isFalse();
  }

  @Test
  void storedIdsKeepTheirMeaning() {
    UUID second = UUID.fromString("01234567-89ab-8def-8000-7fffffffffff");

    assertThat(ClusterIds.supersedes(second, FIRST)).isTrue();
    assertThat(ClusterIds.successorOf(second).toString())
        .matches("01234567-89ab-8def-8000-[89ab][0-9a-f]{11}");
  }
}
