package io.binnacle.cli.command.data;

import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.cli.configuration.Setting;
import io.binnacle.cli.settings.SettingsRecorder;
import io.binnacle.cluster.backup.RecordedSettings;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.transport.tls.AuthorityHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// Writes the keys and settings of a backup to a data directory. Never replaces a file, which may
/// be the only copy of a key that is newer than the backup.
final class RestoredFiles {
  static final String CONFIGURATION_FILE = RecoveryFiles.CONFIGURATION + "/binnacle.yaml";
  static final String CA = RecoveryFiles.PKI + "/ca.crt";

  private static final String ROTATION = RecoveryFiles.PKI + "/rotation.json";

  private final RecoveryFiles backup;
  private final Path data;

  RestoredFiles(RecoveryFiles backup, Path data) {
    this.backup = backup;
    this.data = data;
  }

  /// Writes the files that the data directory lacks to a staging directory.
  ///
  /// @param overrides the settings that replace the recorded ones, by configuration key
  /// @return the existing files that differ from the backup's
  /// @throws SpiException if the data directory has the CA of another cluster
  List<String> stage(Path staging, Map<String, String> overrides) throws IOException, SpiException {
    requireSameCa();
    Map<String, Bytes> files = new TreeMap<>(backup.files());
    backup
        .settings()
        .ifPresent(recorded -> files.put(CONFIGURATION_FILE, configuration(recorded, overrides)));
    if (Files.exists(data.resolve(CA))) {
      // The existing keys are in their own phase of a rotation, or have completed it.
      files.remove(ROTATION);
    }
    List<String> kept = new ArrayList<>();
    for (Map.Entry<String, Bytes> file : files.entrySet()) {
      Path existing = data.resolve(file.getKey());
      if (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
        Path target = staging.resolve(file.getKey());
        DurableDirectory.make(Objects.requireNonNull(target.getParent()), ReadAccess.OWNER);
        DurableFile.writePrivate(target, out -> out.write(file.getValue().unsafeArray()));
      } else if (!Files.isRegularFile(existing)
          || !Bytes.wrap(Files.readAllBytes(existing)).equals(file.getValue())) {
        kept.add(file.getKey());
      }
    }
    return kept;
  }

  private void requireSameCa() throws IOException, SpiException {
    Bytes saved = backup.files().get(CA);
    Path existing = data.resolve(CA);
    if (saved != null
        && Files.exists(existing)
        && Collections.disjoint(
            AuthorityHash.ofAll(saved.utf8()),
            AuthorityHash.ofAll(Bytes.wrap(Files.readAllBytes(existing)).utf8()))) {
      throw SpiException.misconfigured(
          existing
              + ": is not the CA in the backup; restore into an empty directory, or keep these keys"
              + " with "
              + IncludeKeysFlag.FLAG
              + "=false");
    }
  }

  /// Returns a configuration file with the recorded settings, which refers to the restored files.
  private Bytes configuration(RecordedSettings recorded, Map<String, String> overrides) {
    Map<String, String> settings = new TreeMap<>(recorded.settings());
    for (Setting setting : Setting.values()) {
      List<String> paths =
          SettingsRecorder.paths(setting, settings.getOrDefault(setting.key(), "")).stream()
              .map(
                  path ->
                      nameOf(backup, setting, path)
                          .map(name -> data.toAbsolutePath().resolve(name).toString())
                          .orElse(path))
              .toList();
      if (!paths.isEmpty()) {
        settings.put(setting.key(), setting.join(paths));
      }
    }
    overrides.forEach(
        (key, value) -> {
          // An unchanged path must keep referring to the restored file.
          if (!value.isEmpty() && !value.equals(recorded.settings().get(key))) {
            settings.put(key, value);
          }
        });
    ObjectValue.Builder yaml = ObjectValue.builder();
    settings.forEach(yaml::put);
    return Bytes.utf8(
        "# The settings of the server that was backed up. Check its addresses before you start.\n"
            + YamlWriter.text(yaml.build()));
  }

  /// Returns the name in the backup of a file that a setting refers to; empty if it is not there.
  static Optional<String> nameOf(RecoveryFiles backup, Setting setting, String path) {
    String prefix = RecoveryFiles.CONFIGURATION + "/" + setting.key();
    return backup.settings().stream()
        .flatMap(recorded -> recorded.files().entrySet().stream())
        .filter(file -> file.getKey().startsWith(prefix) && file.getValue().equals(path))
        .map(Map.Entry::getKey)
        .filter(backup.files()::containsKey)
        .findFirst();
  }
}
