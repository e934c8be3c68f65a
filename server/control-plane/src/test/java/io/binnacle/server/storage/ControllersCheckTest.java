package io.binnacle.server.storage;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ReferenceStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ControllersCheckTest {
  private static final ControllerOptions REQUESTED =
      new ControllerOptions(
          List.of(
              ExtensionChoice.of(
                  ExtensionPoint.CONTROLLERS, "garbage-collector-controller", "test")));
  private static final ControllerOptions BY_DEFAULT =
      new ControllerOptions(
          REQUESTED.enabled(), Optional.empty(), List.of("--controllers='*'"), Optional.empty());

  private final ReferenceStore store = new ReferenceStore(System::nanoTime, Duration.ZERO);

  @BeforeEach
  void start() {
    store.start();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void put(String key, String value) throws Exception {
    InternalKeys.put(store, Bytes.utf8(key), Bytes.utf8(value));
  }

  private void assertStartsByDefault() {
    assertThatCode(() -> ControllersCheck.run(store, BY_DEFAULT)).doesNotThrowAnyException();
  }

  @Test
  void aNewClusterMayEnableControllersLater() throws Exception {
    ControllersCheck.run(store, ControllerOptions.none());
    put("/registry/other/object", "{}");

    assertStartsByDefault();
  }

  /// This entry is in the stores and backups of users, so it must never change.
  @Test
  void readsTheMarkerOfEarlierReleases() throws Exception {
    put("/binnacle/controllers-by-default", "true");
    put("/registry/other/object", "{}");

    assertStartsByDefault();
  }

  @Test
  void objectsThatNeverHadControllersGetThemOnlyOnRequest() throws Exception {
    put("/registry/other/object", "{}");
    ControllersCheck.run(store, ControllerOptions.none());

    assertThatThrownBy(() -> ControllersCheck.run(store, BY_DEFAULT))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("start once with --controllers='*' to enable them");

    ControllersCheck.run(store, REQUESTED);
    assertStartsByDefault();
  }
}
