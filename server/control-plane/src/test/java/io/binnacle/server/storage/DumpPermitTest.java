package io.binnacle.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.manifests.DumpPermit;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ReferenceStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DumpPermitTest {
  /// A store keeps this key between the attempts of a first start, so it must never change.
  private static final Bytes KEY = Bytes.utf8("/binnacle/loading-dump");

  @ParameterizedTest
  @CsvSource({"/binnacle/other, true", "/registry/other/object, false"})
  void onlyAStoreWithoutObjectsGetsIt(String existing, boolean isGranted, @TempDir Path folder)
      throws Exception {
    Path dump =
        Files.writeString(
            folder.resolve("dump.yaml"),
            """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: a, uid: u1, creationTimestamp: "2024-01-01T00:00:00Z"}
            """);
    try (ReferenceStore store = new ReferenceStore(System::nanoTime, Duration.ZERO)) {
      store.start();
      InternalKeys.put(store, Bytes.utf8(existing), Bytes.utf8("{}"));

      DumpPermit.grantIfNew(
          store, StartupManifests.readUnchecked(List.of(dump)).checkedFor(BuiltInApis.defaults()));

      assertThat(store.read(KEY, ReadOptions.latest()).entry().isPresent()).isEqualTo(isGranted);
    }
  }
}
