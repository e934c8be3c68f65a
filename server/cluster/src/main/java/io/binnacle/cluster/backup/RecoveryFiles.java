package io.binnacle.cluster.backup;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.json.Json;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// What a restore needs besides the store: the PKI, the server's settings and the files that they
/// refer to. These contain private keys, so only an encrypted backup can have them.
///
/// @param files the contents, by their paths in a restored data directory
/// @param settings empty if the server did not record them, as release 0.2.0
public record RecoveryFiles(
    Map<String, Bytes> files, @JsonProperty("server") Optional<RecordedSettings> settings) {
  public static final String PKI = "pki";

  /// The directory for the files that were outside the data directory.
  public static final String CONFIGURATION = "restored-config";

  static final int MAX_ENCODED_BYTES = 32 << 20;

  /// No segment begins with a dot or has a separator of any system, so no name leaves its folder.
  private static final Pattern NAME =
      Pattern.compile("(" + PKI + "|" + CONFIGURATION + ")(/\\w[\\w.@+=-]{0,199}){1,4}");

  /// @throws IllegalArgumentException if a name is not allowed
  public RecoveryFiles {
    files = Collections.unmodifiableMap(new TreeMap<>(files));
    for (String name : files.keySet()) {
      if (!isAllowedName(name)) {
        throw new IllegalArgumentException(
            "the file name " + FieldError.quote(name) + " is not allowed");
      }
    }
  }

  static boolean isAllowedName(String name) {
    return NAME.matcher(name).matches();
  }

  /// Returns the content of the file that a setting had as its value.
  public Optional<Bytes> contentOf(String setting, String path) {
    return nameOf(setting, path).map(files::get);
  }

  /// Returns the name among [#files] of the file that a setting had as its value.
  public Optional<String> nameOf(String setting, String path) {
    String prefix = CONFIGURATION + "/" + setting;
    return settings.stream()
        .flatMap(recorded -> recorded.files().entrySet().stream())
        .filter(file -> file.getKey().startsWith(prefix) && file.getValue().equals(path))
        .map(Map.Entry::getKey)
        .filter(files::containsKey)
        .findFirst();
  }

  byte[] encode() {
    return Json.write(this);
  }

  static RecoveryFiles decode(byte[] encoded) throws IOException {
    try {
      return Json.read(encoded, RecoveryFiles.class);
    } catch (MalformedException e) {
      throw BackupException.damaged("its keys and settings are invalid: " + e.getMessage());
    }
  }

  /// Without the contents, which must not be logged.
  @Override
  public String toString() {
    return files.keySet().toString();
  }
}
