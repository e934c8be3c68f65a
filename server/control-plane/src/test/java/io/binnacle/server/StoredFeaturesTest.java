package io.binnacle.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The records of the features that a store uses.
@Timeout(120)
class StoredFeaturesTest {
  private final SharedStore store = new SharedStore();

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    store.close();
  }

  private void record(String feature) throws Exception {
    Change record =
        new Change.Put(Bytes.utf8("/binnacle/features/" + feature), Bytes.utf8("0.6.0"), 0);
    store.state.commit(new Commit(List.of(), List.of(record), Deadline.usual()));
  }

  @Test
  void theFeaturesOfEarlierReleasesAreKnown() throws Exception {
    for (String feature : List.of("encryption", "etcd-endpoint", "custom-resources")) {
      record(feature);
    }
    try (MemberServer server = new MemberServer(store.member("a"), directory).ready()) {
      assertThat(server.get("/binnacle/status").text())
          .contains("\"featuresInUse\":[\"custom-resources\",\"encryption\",\"etcd-endpoint\"");
    }
  }

  @Test
  void aFeatureOfALaterReleaseFailsStartup() throws Exception {
    record("sails");
    try (MemberServer server = new MemberServer(store.member("a"), directory)) {
      assertThatThrownBy(server::ready)
          .hasMessageContaining(
              "the store uses features that this release does not support (sails)");
    }
  }
}
