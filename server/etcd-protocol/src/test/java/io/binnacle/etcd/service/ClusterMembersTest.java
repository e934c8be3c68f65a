package io.binnacle.etcd.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.Leadership;
import io.binnacle.tck.storage.ForwardingBackend;
import io.binnacle.tck.storage.ReferenceStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterMembersTest {
  private final ReferenceStore store = new ReferenceStore(System::nanoTime, Duration.ZERO);

  private ClusterMembers serverOfSharedStore(String name, Optional<String> leader) {
    return new ClusterMembers(
        new ForwardingBackend(store) {
          @Override
          public Optional<Leadership> leadership() {
            return Optional.of(new Leadership("database", name, leader, List.of("a", "b")));
          }
        },
        "host");
  }

  @Test
  void serversOfASharedStoreNameTheSameClusterAndLeader() {
    ClusterMembers a = serverOfSharedStore("a", Optional.of("a"));
    ClusterMembers b = serverOfSharedStore("b", Optional.of("a"));

    assertThat(b.headers().clusterId()).isEqualTo(a.headers().clusterId());
    assertThat(b.headers().memberId()).isNotEqualTo(a.headers().memberId());
    assertThat(b.leaderId()).isEqualTo(a.leaderId()).isEqualTo(a.headers().memberId());
    assertThat(serverOfSharedStore("c", Optional.empty()).leaderId()).isZero();
  }

  @Test
  void theOnlyServerOfAStoreLeads() {
    ClusterMembers alone = new ClusterMembers(store, "host");

    assertThat(alone.leaderId()).isEqualTo(alone.headers().memberId());
  }
}
