package io.binnacle.settings.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.options.EncryptionOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EncryptionSettingsTest {
  private static EncryptionOptions options(Map<Setting<?>, String> flags) throws Exception {
    return EncryptionSettings.of(Configuration.of(flags, Map.of(), Optional.empty()));
  }

  @Test
  void nothingIsEncryptedUnlessAskedFor() throws Exception {
    assertThat(options(Map.of())).isEqualTo(EncryptionOptions.NONE);
  }

  @Test
  void twoAnswersToTheSameQuestionAreRefused() {
    assertThatThrownBy(
            () ->
                options(
                    Map.of(
                        Setting.ENCRYPT_SECRETS, "true", Setting.ENCRYPTION_PROVIDER_CONFIG, "f")))
        .hasMessageContaining("--encrypt-secrets")
        .hasMessageContaining("cannot be used together with --encryption-provider-config");
  }

  @Test
  void reloadingNeedsAFile() {
    assertThatThrownBy(
            () -> options(Map.of(Setting.ENCRYPTION_PROVIDER_CONFIG_AUTOMATIC_RELOAD, "true")))
        .hasMessageContaining("must be set with --encryption-provider-config");
  }
}
