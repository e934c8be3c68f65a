package io.binnacle.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.server.options.EncryptionOptions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EncryptionSettingsTest {
  private static EncryptionOptions options(Map<Setting<?>, String> flags) throws Exception {
    return Setting.ENCRYPTION.read(
        Configuration.of(flags, Map.of(), Optional.empty()), /* createsCluster= */ false);
  }

  @Test
  void nothingIsEncryptedByDefault() throws Exception {
    assertThat(options(Map.of())).isEqualTo(EncryptionOptions.NONE);
  }

  @Test
  void conflictingSettingsAreRejected() {
    assertThatThrownBy(
            () ->
                options(
                    Map.of(
                        Setting.ENCRYPTION.encryptSecrets,
                        "true",
                        Setting.ENCRYPTION.providerConfig,
                        "f")))
        .hasMessageContaining("--encrypt-secrets")
        .hasMessageContaining("cannot be used together with --encryption-provider-config");
  }

  @Test
  void reloadingNeedsAFile() {
    assertThatThrownBy(() -> options(Map.of(Setting.ENCRYPTION.automaticReload, "true")))
        .hasMessageContaining("must be set with --encryption-provider-config");
  }
}
