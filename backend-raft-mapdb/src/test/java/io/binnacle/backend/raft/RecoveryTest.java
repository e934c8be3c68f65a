package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.Salvage;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster begins anew from the files of one member.
@Tag(Tier.FULL)
class RecoveryTest {
  /// With snapshots, and several files of the log.
  private static final LogLimits SMALL = new LogLimits(20, 1 << 10);

  private static final long BUMP = 1000;

  @TempDir private Path directory = Path.of("unset");

  @Test
  void aMemberThatWasBehindBeginsAClusterThatStopsTheFormerMembers() throws Exception {
    try (Cluster cluster = new Cluster(directory, SMALL)) {
      StorageBackend a = cluster.begin("a");
      cluster.join("b", false);
      StorageBackend c = cluster.join("c", false);
      Lease lease = a.leases().grant(Duration.ofHours(1));
      for (int i = 0; i < 50; i++) {
        create(a, "/key" + i);
      }
      long kept = c.store().revision(Consistency.LINEARIZABLE);
      Bytes digest = c.maintenance().hash(kept).digest();
      cluster.stop("c");
      long lost = create(a, "/lost");
      cluster.stop("b");
      cluster.stop("a");

      Map<Path, Bytes> filesBefore = files(cluster.path("c"));
      ByteArrayOutputStream backup = new ByteArrayOutputStream();
      Salvage ofC =
          BackupWriter.write(
              backup, cluster.stopped("c").maintenance().recovery().orElseThrow()::salvage);
      assertThat(files(cluster.path("c"))).isEqualTo(filesBefore);
      assertThat(filesBefore.keySet()).anyMatch(file -> file.toString().endsWith(".mapdb"));
      assertThat(ofC.revision()).isEqualTo(kept);
      assertThat(ofC.digest()).isEqualTo(digest);
      Salvage.Replica former = ofC.replica().orElseThrow();
      assertThat(former.name()).isEqualTo("c");
      assertThat(former.others()).containsOnlyKeys("a", "b");
      Salvage ofB =
          BackupWriter.write(
              OutputStream.nullOutputStream(),
              cluster.stopped("b").maintenance().recovery().orElseThrow()::salvage);
      assertThat(ofB.revision()).isEqualTo(lost);
      assertThat(ofB.replica().orElseThrow().index()).isGreaterThan(former.index());

      Files.move(cluster.path("c"), directory.resolve("previous"));
      Maintenance fresh = cluster.stopped("c").maintenance();
      fresh.restore(BackupReader.open(new ByteArrayInputStream(backup.toByteArray())), BUMP);
      fresh.recovery().orElseThrow().supersede(former);
      StorageBackend recovered = cluster.start("c");
      assertThat(recovered.maintenance().hash(kept + BUMP).digest()).isEqualTo(digest);
      assertThat(recovered.leases().list()).extracting(Lease::id).containsExactly(lease.id());
      assertThatThrownBy(() -> recovered.store().read(Bytes.utf8("/lost"), ReadOptions.at(lost)))
          .isInstanceOfSatisfying(
              StorageException.class,
              e -> assertThat(e.reason()).isEqualTo(StorageException.Code.COMPACTED));

      // Together they would be a quorum of the former cluster.
      List<Future<?>> returning = List.of(startBeside(cluster, "a"), startBeside(cluster, "b"));
      for (String name : List.of("a", "b")) {
        Cluster.await(() -> cluster.failure(name).isPresent());
        assertThat(cluster.failure(name).orElseThrow()).contains("replaced by `binnacle recover`");
      }
      assertThat(create(recovered, "/after")).isEqualTo(kept + BUMP + 1);
      assertThat(recovered.membership().orElseThrow().members())
          .extracting(Member::id)
          .containsExactly("c");
      for (Future<?> start : returning) {
        start.get();
      }
    }
  }

  private static Future<?> startBeside(Cluster cluster, String name) {
    FutureTask<?> start = new FutureTask<>(() -> cluster.start(name));
    Thread.ofVirtual().start(start);
    return start;
  }

  private static long create(StorageBackend member, String key) throws StorageException {
    CommitResult result = member.store().commit(Commit.create(Bytes.utf8(key), Bytes.utf8(key)));
    return ((CommitResult.Committed) result).revision();
  }

  private static Map<Path, Bytes> files(Path root) throws IOException {
    Map<Path, Bytes> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(file, Bytes.wrap(Files.readAllBytes(file)));
      }
    }
    return contents;
  }
}
