package io.binnacle.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.cluster.release.ControllersMarker;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Every later release reads the keys and values in this test.
@Timeout(60)
class VersionRecordTest {
  private static final String RECORD = "/binnacle/kubernetes-version";
  private static final KubernetesRelease V136 = KubernetesRelease.of("1.36");
  private static final KubernetesRelease V137 = KubernetesRelease.of("1.37");

  private final SharedStore store = new SharedStore();
  @TempDir private Path scratch;

  @AfterEach
  void stop() {
    store.close();
  }

  private void write(String key, String value) throws Exception {
    store.state.commit(Commit.create(Bytes.utf8(key), Bytes.utf8(value)));
  }

  private KubernetesRelease served() throws Exception {
    return VersionRecord.releaseOf(VersionRecord.read(store.state));
  }

  private List<String> features() throws Exception {
    return new ClusterFeatures(store.member("a")).inUse();
  }

  @Test
  void theRecordIsTheMinorVersionWithAMarkThatKeepsOutOlderReleases() throws Exception {
    assertThat(VersionRecord.isUndecided(store.state)).isTrue();

    VersionRecord.propose(store.state, V137);

    assertThat(store.state.read(Bytes.utf8(RECORD), ReadOptions.latest()).entry())
        .hasValueSatisfying(entry -> assertThat(entry.value().utf8()).isEqualTo("1.37"));
    assertThat(features()).containsExactly("kubernetes-1.37");
    assertThat(ThisRelease.get().features()).containsAll(features());
    assertThat(VersionRecord.ofFeatures(features())).isEqualTo(V137);
    assertThat(VersionRecord.isUndecided(store.state)).isFalse();
  }

  @Test
  void theVersionOfEarlierReleasesLeavesNoKeys() throws Exception {
    VersionRecord.propose(store.state, V136);

    assertThat(VersionRecord.read(store.state)).isEmpty();
    assertThat(features()).isEmpty();
    assertThat(served()).isEqualTo(V136);
  }

  @Test
  void aStoreWithObjectsAndNoRecordIsDecided() throws Exception {
    write("/registry/namespaces/default", "{}");

    assertThat(VersionRecord.isUndecided(store.state)).isFalse();
  }

  @Test
  void aProposalLosesToTheFirstWriteOfAnotherServer() throws Exception {
    ControllersMarker.put(store.state);

    VersionRecord.propose(store.state, V137);

    assertThat(served()).isEqualTo(V136);
    assertThat(features()).isEmpty();
  }

  @Test
  void aServerDoesNotStartWithAnUnknownVersion() throws Exception {
    write(RECORD, "1.99");

    try (MemberServer server = new MemberServer("a", store, scratch)) {
      assertThatThrownBy(server::ready)
          .hasMessageContaining(
              "the store is of Kubernetes \"1.99\", but this release serves only");
    }
  }

  @Test
  void aServerThatExpectedAnotherVersionFollowsTheRecord() throws Exception {
    write(RECORD, "1.37");

    try (MemberServer server = new MemberServer("a", store, scratch).ready()) {
      assertThat(server.get("/version").body().text("minor")).contains("37");
    }
  }
}
