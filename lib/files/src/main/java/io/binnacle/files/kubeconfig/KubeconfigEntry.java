package io.binnacle.files.kubeconfig;

import io.binnacle.files.FileErrors;
import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.function.BiFunction;

/// A cluster, user or context of a kubeconfig.
///
/// @param file the file with the entry; paths in the entry are relative to it
/// @param description the name for messages, such as `cluster "prod"`
public record KubeconfigEntry(Path file, String description, ObjectValue content) {
  /// Returns the text of a field; an empty string is treated as absent, as in client-go.
  public Optional<String> text(String field) throws SpiException {
    Value value = content.get(field).orElse(NullValue.NULL);
    return switch (value) {
      case TextValue text -> Optional.of(text.text()).filter(found -> !found.isEmpty());
      case NullValue _ -> Optional.empty();
      default -> throw error(field + " is not a string; put it in quotes");
    };
  }

  public boolean flag(String field) throws SpiException {
    Value value = content.get(field).orElse(NullValue.NULL);
    return switch (value) {
      case BoolValue flag -> flag.flag();
      case NullValue _ -> false;
      default -> throw error(field + " must be true or false");
    };
  }

  Optional<Path> path(String field) throws SpiException {
    Optional<String> text = text(field);
    try {
      return text.map(file::resolveSibling);
    } catch (InvalidPathException e) {
      throw error(field + " is not a file path");
    }
  }

  /// Returns the PEM text of a field: from `FIELD-data`, or else from the file that `FIELD` names.
  public Optional<String> data(String field) throws SpiException {
    Optional<String> inline = inlineData(field);
    Optional<Path> path = path(field);
    if (inline.isPresent() || path.isEmpty()) {
      return inline;
    }
    try {
      return Optional.of(TextFile.decodeLeniently(Files.readAllBytes(path.get())));
    } catch (IOException e) {
      throw error(field + ": " + path.get() + " cannot be read: " + FileErrors.reason(e));
    }
  }

  /// Returns the PEM text in `FIELD-data`. Reads no file.
  public Optional<String> inlineData(String field) throws SpiException {
    Optional<String> encoded = text(field + "-data");
    try {
      return encoded.map(Base64.getMimeDecoder()::decode).map(TextFile::decodeLeniently);
    } catch (IllegalArgumentException e) {
      throw error(field + "-data is not base64");
    }
  }

  /// Returns a user's client certificate.
  ///
  /// @param pair combines the certificate and the key, both as PEM
  public <T> Optional<T> clientCertificate(BiFunction<String, String, T> pair) throws SpiException {
    Optional<String> certificate = data("client-certificate");
    if (certificate.isEmpty()) {
      return Optional.empty();
    }
    String key =
        data("client-key").orElseThrow(() -> error("client-certificate is set without client-key"));
    return Optional.of(pair.apply(certificate.get(), key));
  }

  public SpiException error(String why) {
    return SpiException.misconfigured(this + ": " + why);
  }

  /// Without content, which may be secret and must not be logged.
  @Override
  public String toString() {
    return file + ": " + description;
  }
}
