package io.binnacle.cluster.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.registry.RegistryFixture;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ClusterDefaultTest {
  private static void put(Store store, String key, String value) throws StorageException {
    Change put = new Change.Put(Bytes.utf8(key), Bytes.utf8(value), 0);
    var _ = store.commit(new Commit(List.of(), List.of(put), Deadline.usual()));
  }

  /// These entries are in the stores and backups of users, so they must never change.
  @ParameterizedTest
  @CsvSource({
    "CONTROLLERS, /binnacle/controllers-by-default",
    "NODE_AUTHORIZATION, /binnacle/node-authorization-by-default",
    "SIMULATION, /binnacle/simulation-by-default",
    "SIMULATED_INGRESS, /binnacle/simulated-ingress-by-default"
  })
  void anExistingClusterHasOnlyTheDefaultsThatItRecorded(ClusterDefault setting, String key)
      throws Exception {
    try (RegistryFixture fixture = new RegistryFixture()) {
      Store store = fixture.backend.store();
      put(store, "/registry/other/object", "{}");
      assertThat(setting.enableIfNew(store)).isFalse();

      put(store, key, "true");

      assertThat(setting.isEnabled(store)).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aNewClusterKeepsTheDefault(ClusterDefault setting) throws Exception {
    try (RegistryFixture fixture = new RegistryFixture()) {
      Store store = fixture.backend.store();
      assertThat(setting.enableIfNew(store)).isTrue();

      put(store, "/registry/other/object", "{}");

      assertThat(setting.enableIfNew(store)).isTrue();
    }
  }
}
