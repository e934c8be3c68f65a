package io.binnacle.cluster.backup;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.files.DurableFile;
import io.binnacle.json.Json;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// How a server was started. The server writes this to its data directory, where both scheduled
/// backups and the `backup` command find it.
///
/// @param settings the values that are not defaults, by configuration key; paths are absolute
/// @param files the absolute paths of the files to back up, by their names in [RecoveryFiles]
/// @param sections the names of the extensions' sections in the configuration file, such as
///   `storage.postgres`
/// @param sectionValues those sections as the file has them, except for the stores': a restored
///   server must not use the original's database
/// @param plugins the versions of the plugins that are not built in, by name
public record RecordedSettings(
    Map<String, String> settings,
    Map<String, String> files,
    List<String> sections,
    Optional<ObjectValue> sectionValues,
    Map<String, String> plugins) {
  public static final String FILE = "settings.json";

  public RecordedSettings {
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    files = Collections.unmodifiableMap(new TreeMap<>(files));
    sections = List.copyOf(sections);
    plugins = Collections.unmodifiableMap(new TreeMap<>(plugins));
  }

  /// Writes the record, unless the data directory has the same one.
  public void writeTo(Path data) throws IOException {
    Path file = data.resolve(FILE);
    byte[] json = JsonWriter.write(toJson());
    if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), json)) {
      // If the disk is full, no record is better than an outdated one.
      Files.deleteIfExists(file);
      DurableFile.writePrivate(file, out -> out.write(json));
    }
  }

  /// Returns the record in a data directory; empty if there is none.
  static Optional<RecordedSettings> read(Path data) throws IOException {
    Path file = data.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(Json.read(Files.readAllBytes(file), RecordedSettings.class));
    } catch (MalformedException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Builds the same tree as [Json#tree], which a starting server must not use.
  private ObjectValue toJson() {
    ObjectValue.Builder json =
        ObjectValue.builder()
            .put("settings", object(settings))
            .put("files", object(files))
            .put("sections", TextLists.of(sections));
    sectionValues.ifPresent(values -> json.put("sectionValues", values));
    return json.put("plugins", object(plugins)).build();
  }

  private static ObjectValue object(Map<String, String> texts) {
    ObjectValue.Builder object = ObjectValue.builder();
    texts.forEach(object::put);
    return object.build();
  }
}
