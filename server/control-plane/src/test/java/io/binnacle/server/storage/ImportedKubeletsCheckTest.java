package io.binnacle.server.storage;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.options.KubeletOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ReferenceStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImportedKubeletsCheckTest {
  @Test
  void aClusterThatAnEarlierReleaseImportedNeedsADecision() throws Exception {
    KubeletOptions defaults = KubeletOptions.defaults();
    var insecure = new KubeletOptions(List.of(), Optional.empty(), true, Optional.empty());
    var withCa =
        new KubeletOptions(List.of(), Optional.of(Path.of("ca.crt")), false, Optional.empty());
    ControllerOptions none = ControllerOptions.none();
    var realNodes =
        new ControllerOptions(List.of(), Optional.empty(), List.of(), Optional.of("--real-nodes"));
    try (var store = new ReferenceStore(System::nanoTime, Duration.ZERO)) {
      store.start();
      ImportedKubeletsCheck.run(store, defaults, none);
      InternalKeys.put(store, Bytes.utf8("/binnacle/no-simulation-by-default"), Bytes.utf8("true"));

      assertThatThrownBy(() -> ImportedKubeletsCheck.run(store, defaults, none))
          .hasMessageContaining("--kubelet-insecure-tls");
      assertThatCode(
              () -> {
                ImportedKubeletsCheck.run(store, insecure, none);
                ImportedKubeletsCheck.run(store, withCa, none);
                ImportedKubeletsCheck.run(store, defaults, realNodes);
              })
          .doesNotThrowAnyException();
    }
  }
}
