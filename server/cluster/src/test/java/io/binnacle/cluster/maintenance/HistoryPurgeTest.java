package io.binnacle.cluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cluster.maintenance.HistoryPurge.Progress;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HistoryPurgeTest {
  private final FakeBackend withoutPurge = new FakeBackend();

  @AfterEach
  void close() {
    withoutPurge.sound.close();
  }

  @Test
  void aPurgeIsDoneWhenTheStoreHasDoneIt() throws Exception {
    HistoryPurge purge = new HistoryPurge(withoutPurge.sound, "a");
    long request = purge.request();
    assertThat(purge.progress(request)).isEqualTo(new Progress(List.of("a"), List.of()));
    purge.purgeIfRequested();
    assertThat(purge.progress(request)).isEqualTo(new Progress(List.of(), List.of()));
  }

  @Test
  void aStoreThatCanOnlyDefragmentIsNotReportedAsPurged() throws Exception {
    HistoryPurge purge = new HistoryPurge(withoutPurge, "a");
    long request = purge.request();
    purge.purgeIfRequested();
    purge.purgeIfRequested();
    assertThat(purge.progress(request)).isEqualTo(new Progress(List.of(), List.of("a")));
    assertThat(withoutPurge.defragmented).isOne();
  }
}
