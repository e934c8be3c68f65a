package io.binnacle.cli.commandline;

import io.binnacle.cli.configuration.Configuration;
import io.binnacle.cli.configuration.ConfigurationFile;
import io.binnacle.cli.configuration.Setting;
import io.binnacle.files.PathParser;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.spi.SpiException;
import java.util.Map;
import java.util.Optional;

/// The flags of a command line that every command takes.
///
/// @param values the text of each setting that is given
/// @param configFile the value of `--config`, if it is given
record SettingFlags(Map<Setting, String> values, Optional<String> configFile) {
  static final String CONFIG = "--config";
  static final String CONFIG_VARIABLE = "BINNACLE_CONFIG";

  /// Returns the configuration of these flags, the environment variables and the file.
  Configuration configuration(Map<String, String> variables) throws SpiException {
    return Configuration.of(values, variables, configurationFile(variables));
  }

  private Optional<ConfigurationFile> configurationFile(Map<String, String> variables)
      throws SpiException {
    String file = configFile.orElse(variables.getOrDefault(CONFIG_VARIABLE, ""));
    if (file.isEmpty() && configFile.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(ConfigurationFile.read(PathParser.parse(file)));
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          configFile.isPresent() ? CONFIG : CONFIG_VARIABLE, String.valueOf(e.getMessage()));
    }
  }
}
