package io.binnacle.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.settings.flags.SettingFlags;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditSettingsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--audit-log-mode=soon | --audit-log-mode: \"soon\" is not one of batch, blocking",
        "--audit-log-format=xml | --audit-log-format: \"xml\" is not one of json, legacy",
        "--audit-log-version=v2 | --audit-log-version: \"v2\" is not one of audit.k8s.io/v1",
        "--audit-log-batch-throttle-enable=true | --audit-log-batch-throttle-qps: must be greater",
        "--audit-log-truncate-max-batch-size=9 | --audit-log-truncate-max-batch-size: must not be",
        "--audit-log-maxsize=-1 | --audit-log-maxsize: \"-1\" is not a non-negative integer"
      })
  void errorsNameTheFlag(String flag, String error) {
    assertThatThrownBy(
            () ->
                Setting.AUDIT.read(
                    SettingFlags.parse(
                            "binnacle dev",
                            List.of("--audit-log-path=" + folder.resolve("log"), flag))
                        .configuration(Map.of())))
        .isInstanceOf(SpiException.class)
        .hasMessageContaining(error);
  }

  @Test
  void ignoresInvalidChoiceOfDisabledLog() throws Exception {
    Configuration configuration =
        Configuration.of(
            Map.of(Setting.AUDIT.logDelivery.mode, "soon"), Map.of(), Optional.empty());

    assertThat(Setting.AUDIT.read(configuration).log()).isEmpty();
  }
}
