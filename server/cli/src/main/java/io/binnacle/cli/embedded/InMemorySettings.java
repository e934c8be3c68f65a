package io.binnacle.cli.embedded;

import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.List;

/// Reads the settings of a server that leaves no files behind, because its data directory is a
/// [MemoryDirectory].
public final class InMemorySettings {
  private InMemorySettings() {}

  /// See [EmbeddedSettings#of].
  public static EmbeddedSettings of(List<String> flags, Path jarFolder) throws SpiException {
    return EmbeddedSettings.of(flags, jarFolder, MemoryDirectory.create());
  }
}
