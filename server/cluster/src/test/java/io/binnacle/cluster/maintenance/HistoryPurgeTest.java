package io.binnacle.cluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cluster.maintenance.HistoryPurge.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HistoryPurgeTest {
  private final FakeBackend withoutPurge = new FakeBackend();

  @TempDir private Path data;

  @AfterEach
  void close() {
    withoutPurge.sound.close();
  }

  @Test
  void aPurgeIsDoneWhenTheStoreHasDoneIt() throws Exception {
    HistoryPurge purge = new HistoryPurge(withoutPurge.sound, "a", data);
    long request = purge.request();
    assertThat(purge.progress(request)).isEqualTo(new Progress(List.of("a"), List.of()));
    purge.purgeIfRequested();
    assertThat(purge.progress(request)).isEqualTo(new Progress(List.of(), List.of()));
  }

  @Test
  void aStoreThatCanOnlyDefragmentIsNotReportedAsPurged() throws Exception {
    HistoryPurge purge = new HistoryPurge(withoutPurge, "a", data);
    long request = purge.request();
    purge.purgeIfRequested();
    purge.purgeIfRequested();
    assertThat(purge.progress(request)).isEqualTo(new Progress(List.of(), List.of("a")));
    assertThat(withoutPurge.defragmented).isOne();
  }

  @Test
  void aPurgeIsNotDoneWhileAReplacedStoreRemains() throws Exception {
    HistoryPurge purge = new HistoryPurge(withoutPurge.sound, "a", data);
    Path previous = Files.createDirectory(PreviousStores.directory(data, 2));
    long first = purge.request();
    purge.purgeIfRequested();
    assertThat(purge.progress(first)).isEqualTo(new Progress(List.of(), List.of("a")));

    Files.delete(previous);
    long second = purge.request();
    purge.purgeIfRequested();
    assertThat(purge.progress(second)).isEqualTo(new Progress(List.of(), List.of()));
  }
}
