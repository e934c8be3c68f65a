package io.binnacle.cluster.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.tck.storage.ReferenceStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Every later release reads the keys and values in this test.
class ClusterVersionTest {
  private static final KubernetesRelease V135 = KubernetesRelease.of("1.35");
  private static final KubernetesRelease V136 = KubernetesRelease.of("1.36");
  private static final KubernetesRelease V137 = KubernetesRelease.of("1.37");

  private final ReferenceStore store = new ReferenceStore(System::nanoTime, Duration.ZERO);

  @BeforeEach
  void start() {
    store.start();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  private void changeTo(KubernetesRelease target) throws Exception {
    assertThat(ClusterVersion.read(store).changeTo(target, List.of(), store)).isTrue();
  }

  private List<String> entries() throws Exception {
    return store.list(KeyRange.all(), ListOptions.latest()).entries().stream()
        .map(entry -> entry.key().utf8() + "=" + entry.value().utf8())
        .toList();
  }

  @Test
  void anUpgradeIsOneCommitThatReplacesTheRecordAndItsMark() throws Exception {
    changeTo(KubernetesRelease.of("1.34"));
    long before = store.revision(Consistency.LINEARIZABLE);

    changeTo(V135);

    assertThat(store.revision(Consistency.LINEARIZABLE)).isEqualTo(before + 1);
    assertThat(entries())
        .containsExactly(
            "/binnacle/features/kubernetes-1.35=" + ThisRelease.version(),
            "/binnacle/kubernetes-change=1.34 1.35",
            "/binnacle/kubernetes-defaults-pending=1.34 1.35",
            "/binnacle/kubernetes-version=1.35");
  }

  @Test
  void aRollbackToTheVersionOfEarlierReleasesLeavesNoRecordAndNoMark() throws Exception {
    changeTo(V137);
    changeTo(V136);

    assertThat(entries()).containsExactly("/binnacle/kubernetes-change=1.37 1.36");
  }

  @Test
  void aChangeFailsIfOthersHaveLeftTheVersionAndReturnedToIt() throws Exception {
    ClusterVersion checked = ClusterVersion.read(store);
    changeTo(V137);
    changeTo(V136);

    assertThat(checked.changeTo(V135, List.of(), store)).isFalse();
    assertThat(ClusterVersion.read(store).release()).isEqualTo(V136);
  }

  @Test
  void onlyTheDefaultsOfTheLastUpgradeCompleteIt() throws Exception {
    changeTo(V135);
    changeTo(V136);
    ClusterVersion first = ClusterVersion.read(store);
    changeTo(V137);
    ClusterVersion second = ClusterVersion.read(store);

    assertThat(first.complete(store)).isFalse();
    assertThat(ClusterVersion.read(store).awaitsDefaults()).isTrue();
    assertThat(second.complete(store)).isTrue();
    assertThat(ClusterVersion.read(store).awaitsDefaults()).isFalse();
    assertThat(second.changeTo(V136, List.of(), store)).isTrue();
  }
}
