package io.binnacle.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SettingDefaultsTest {
  @Test
  void everyDefaultHasTheSyntaxOfItsSetting() throws Exception {
    for (String realNodes : List.of("false", "true")) {
      Configuration defaults =
          Configuration.of(Map.of(Setting.REAL_NODES, realNodes), Map.of(), Optional.empty());
      for (Setting<?> setting : Setting.values()) {
        SettingValue asFlag = new SettingValue(defaults.text(setting), setting.flag());
        assertThat(SettingValidator.validate(setting, asFlag)).isEqualTo(asFlag);
      }
    }
  }
}
