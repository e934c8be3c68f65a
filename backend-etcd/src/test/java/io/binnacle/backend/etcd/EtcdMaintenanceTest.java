package io.binnacle.backend.etcd;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.EtcdCluster;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The store while etcd is full or is being defragmented.
@Tag(Tier.FULL)
class EtcdMaintenanceTest {
  private static final Bytes KEY = Bytes.utf8("/key");

  @TempDir private Path directory;

  private EtcdBackend store(EtcdCluster etcd, String name) {
    return new TestServer(directory.resolve(name)).store(etcd, "/test");
  }

  @Test
  void theLeaderOfEtcdHandsOverBeforeItIsDefragmented() throws Exception {
    try (EtcdCluster etcd = EtcdCluster.start(directory.resolve("etcd"), 3);
        EtcdBackend a = store(etcd, "a")) {
      a.start();
      int leader = etcd.leader();

      // A member that was late for its probe is left out.
      eventually(
          () -> {
            a.maintenance().defragment();
            return etcd.leader() != leader;
          });

      assertThat(etcd.get(leader, "/metrics"))
          .containsPattern("\netcd_disk_backend_defrag_duration_seconds_count [1-9]");
    }
  }

  @Test
  void aServerWithoutALeaseServesWhileEtcdIsFullAndLeadsAfterward() throws Exception {
    try (EtcdCluster etcd = EtcdCluster.start(directory.resolve("etcd"), 1);
        EtcdBackend b = store(etcd, "b")) {
      long created;
      try (EtcdBackend a = store(etcd, "a")) {
        a.start();
        created = a.store().commit(Commit.create(KEY, KEY)).revision();
        etcd.setSpaceAlarm(true);
        eventually(() -> !a.health().writable());

        b.start();
        assertThat(b.leadership().orElseThrow().servers()).isEqualTo(List.of("a", "b"));
      }
      eventually(() -> b.leadership().orElseThrow().leader().isEmpty());

      assertThat(b.health().readable()).isTrue();
      assertThat(b.health().message()).contains("NOSPACE");
      assertThat(b.problems())
          .extracting(StorageProblem::id)
          .containsExactly(StorageProblem.NO_SPACE);
      assertThat(b.store().commit(Commit.delete(KEY, created)))
          .isInstanceOf(CommitResult.Committed.class);

      etcd.setSpaceAlarm(false);
      eventually(() -> b.leadership().orElseThrow().isLeader());
      assertThat(b.health()).isEqualTo(StorageHealth.serving());
      assertThat(b.problems()).isEmpty();
    }
  }
}
