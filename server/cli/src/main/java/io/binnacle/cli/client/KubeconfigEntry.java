package io.binnacle.cli.client;

import io.binnacle.files.PathParser;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/// A cluster, user or context of a kubeconfig.
///
/// @param file the file with the entry; paths in the entry are relative to it
/// @param description the name for messages, such as `cluster "prod"`
record KubeconfigEntry(Path file, String description, ObjectValue content) {

  /// Returns the text of a field; an empty string is treated as absent, as in client-go.
  Optional<String> text(String field) throws SpiException {
    Value value = content.get(field).orElse(NullValue.NULL);
    return switch (value) {
      case TextValue text -> Optional.of(text.text()).filter(found -> !found.isEmpty());
      case NullValue _ -> Optional.empty();
      default -> throw error(field + " is not a string; put it in quotes");
    };
  }

  boolean flag(String field) throws SpiException {
    Value value = content.get(field).orElse(NullValue.NULL);
    return switch (value) {
      case BoolValue flag -> flag.flag();
      case NullValue _ -> false;
      default -> throw error(field + " must be true or false");
    };
  }

  Optional<Path> path(String field) throws SpiException {
    Optional<String> text = text(field);
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(PathParser.inKubeconfig(file, field, text.get(), this::error));
  }

  /// The content of a field: from `FIELD-data` in Base64, or else from the file that `FIELD` names.
  Optional<String> data(String field) throws SpiException {
    Optional<String> inline = text(field + "-data");
    if (inline.isPresent()) {
      try {
        return Optional.of(
            new String(Base64.getMimeDecoder().decode(inline.get()), StandardCharsets.US_ASCII));
      } catch (IllegalArgumentException e) {
        throw error(field + "-data is not base64");
      }
    }
    Optional<Path> path = path(field);
    return path.isPresent() ? Optional.of(read(field, path.get())) : Optional.empty();
  }

  String read(String field, Path path) throws SpiException {
    try {
      return Files.readString(path, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw error(field + ": " + path + " cannot be read (" + e.getClass().getSimpleName() + ")");
    }
  }

  SpiException error(String why) {
    return SpiException.misconfigured(file + ": " + description + ": " + why);
  }

  /// Without content, which may be secret and must not be logged.
  @Override
  public String toString() {
    return file + ": " + description;
  }
}
