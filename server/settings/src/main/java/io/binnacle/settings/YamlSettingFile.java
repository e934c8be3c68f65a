package io.binnacle.settings;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A file of YAML that a setting names, and whose content bears on other settings.
final class YamlSettingFile {
  private YamlSettingFile() {}

  /// Returns its content; empty if none is named, or if it is broken, which the server reports when
  /// it reads the file.
  static Optional<ObjectValue> contentOf(Configuration configuration, Setting<Path> setting) {
    Optional<Path> file = configuration.path(setting);
    try {
      return file.isPresent()
              && YamlReader.parseFile(Files.readAllBytes(file.get())).value()
                  instanceof ObjectValue content
          ? Optional.of(content)
          : Optional.empty();
    } catch (IOException | MalformedException e) {
      return Optional.empty();
    }
  }
}
