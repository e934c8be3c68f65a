package io.binnacle.options;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.files.FileErrors;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads files that contain one object in YAML or JSON.
public final class ObjectFile {
  private ObjectFile() {}

  public static ObjectValue read(Path file) throws SpiException {
    return parse(file.toString(), readBytes(file));
  }

  public static byte[] readBytes(Path file) throws SpiException {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read: " + FileErrors.reason(e));
    }
  }

  /// @param source the name of the file or setting with the text, for error messages
  public static ObjectValue parse(String source, byte[] text) throws SpiException {
    try {
      ParsedDocument parsed = YamlReader.parseFile(text);
      if (!parsed.duplicates().isEmpty()) {
        throw SpiException.misconfigured(
            source + ": " + parsed.duplicates().getFirst() + " is specified twice");
      }
      if (parsed.value() instanceof ObjectValue object) {
        return object;
      }
      throw SpiException.misconfigured(source + ": must be a map");
    } catch (MalformedException e) {
      throw SpiException.misconfigured(source + ": " + e.getMessage());
    }
  }
}
