package io.binnacle.settings.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DevHistoryTest {
  private static final long SHARE = Math.min(Runtime.getRuntime().maxMemory() / 8, 256 << 20);
  private static final ObjectValue NONE = ObjectValue.empty();

  private static ObjectValue section(
      String store, ObjectValue configured, Map<Setting<?>, String> flags) throws Exception {
    return DevHistory.applyTo(
            new ExtensionChoice(store, configured, "storage." + store, "test"),
            Configuration.of(flags, Map.of(), Optional.empty()))
        .section();
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft-mapdb", "h2", "memory"})
  void localStoresKeepAWorkingDay(String store) throws Exception {
    assertThat(section(store, NONE, Map.of()).text("compaction-interval")).contains("PT12H");
  }

  @Test
  void theMemoryStoreIsLimitedToAPartOfTheHeap() throws Exception {
    assertThat(section("memory", NONE, Map.of()).get("compaction-bytes")).contains(Value.of(SHARE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "postgres", "of-a-plugin"})
  void otherStoresKeepTheirDefaults(String store) throws Exception {
    assertThat(section(store, NONE, Map.of())).isEqualTo(NONE);
  }

  @Test
  void ephemeralAndStoreOnlyServersKeepTheirDefaults() throws Exception {
    assertThat(section("memory", NONE, Map.of(Setting.EPHEMERAL, "true"))).isEqualTo(NONE);
    assertThat(section("h2", NONE, Map.of(Setting.STORE_ONLY, "true"))).isEqualTo(NONE);
  }

  @Test
  void aConfiguredAgeGetsNoFurtherLimits() throws Exception {
    ObjectValue configured = ObjectValue.of("compaction-interval", Value.of("PT0S"));
    assertThat(section("h2", configured, Map.of())).isEqualTo(configured);
  }

  @Test
  void anotherConfiguredLimitReplacesOnlyItsDefault() throws Exception {
    ObjectValue section =
        section("h2", ObjectValue.of("compaction-revisions", Value.of(5)), Map.of());
    assertThat(section.get("compaction-revisions")).contains(Value.of(5));
    assertThat(section.text("compaction-interval")).contains("PT12H");
    assertThat(section.get("compaction-bytes")).contains(Value.of(SHARE));
  }
}
