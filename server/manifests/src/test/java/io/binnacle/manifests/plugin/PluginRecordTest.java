package io.binnacle.manifests.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PluginRecordTest {
  private static final String STORED =
      "{\"version\":\"1.2\",\"applied\":true,\"uninstalled\":false,\"objects\":[{\"group\":\"rbac.authorization.k8s.io\","
          + "\"version\":\"v1\",\"resource\":\"roles\",\"namespace\":\"default\",\"name\":\"teams\",\"fromManifest\":true}]}";

  @Test
  void theFormatIsUnchanged() throws SpiException {
    PluginRecord.Item role =
        new PluginRecord.Item(
            "rbac.authorization.k8s.io",
            "v1",
            "roles",
            "default",
            "teams",
            /* fromManifest= */ true);
    PluginRecord record =
        new PluginRecord("1.2", /* applied= */ true, /* uninstalled= */ false, List.of(role));
    ObjectValue configMap = record.toConfigMap("teams", Optional.empty());

    assertThat(configMap.text("metadata", "name")).contains("binnacle-plugin-teams");
    assertThat(configMap.text("metadata", "labels", "binnacle.io/plugin")).contains("teams");
    assertThat(configMap.text("data", "record.json")).contains(STORED);
    assertThat(PluginRecord.read(configMap)).isEqualTo(record);
  }
}
