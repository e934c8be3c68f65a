package io.binnacle.cli.command.data;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.RecordedSettings;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.CaHash;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Writes the keys and settings of a backup to a data directory. Never replaces a file, which may
/// be the only copy of a key that is newer than the backup.
final class RestoredFiles {
  static final String CONFIGURATION_FILE = RecoveryFiles.CONFIGURATION + "/binnacle.yaml";
  static final String CA = RecoveryFiles.PKI + "/ca.crt";

  private static final String KEY_FILE = RecoveryFiles.CONFIGURATION + "/backup-key-file";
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
  /// @param sections the sections that replace the recorded ones
  /// @param key the key of the backup
  /// @return warnings
  /// @throws SpiException if the data directory has the CA of another cluster
  List<String> stage(
      Path staging, Map<String, String> overrides, ObjectValue sections, BackupKey key)
      throws IOException, SpiException {
    requireSameCa();
    Map<String, Bytes> files = new TreeMap<>(backup.files());
    // No server saves a file of that name, and a forged one could have any settings.
    files.keySet().removeIf(CONFIGURATION_FILE::equalsIgnoreCase);
    List<String> warnings = new ArrayList<>();
    if (backup.settings().isPresent()) {
      RecordedSettings recorded = backup.settings().get();
      Map<String, String> chosen = new HashMap<>(overrides);
      if (needsKeyFile(recorded, overrides)) {
        files.put(KEY_FILE, Bytes.utf8(key.toText()));
        chosen.put(
            Setting.BACKUP_KEY_FILE.key(), data.toAbsolutePath().resolve(KEY_FILE).toString());
      }
      RestoredSettings settings =
          RestoredSettings.of(recorded.settings(), chosen, this::restoredPath)
              .withSections(recorded.sectionValues().orElse(ObjectValue.empty()), sections);
      files.put(CONFIGURATION_FILE, Bytes.utf8(settings.text()));
      for (String name : settings.disabled().keySet()) {
        warnings.add(
            "did not enable the setting "
                + FieldError.quote(name)
                + ", which could run code; if you trust it, uncomment it in "
                + data.resolve(CONFIGURATION_FILE));
      }
    }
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
    if (!kept.isEmpty()) {
      warnings.add(
          data + ": kept existing files that differ from the backup: " + String.join(", ", kept));
    }
    return warnings;
  }

  /// Whether the server's backup key was in a file that this machine lacks. The key that has opened
  /// the backup takes its place, since the administrator is known to have that one.
  private static boolean needsKeyFile(RecordedSettings recorded, Map<String, String> overrides) {
    String name = Setting.BACKUP_KEY_FILE.key();
    String path = overrides.getOrDefault(name, recorded.settings().getOrDefault(name, ""));
    return !path.isEmpty() && !new File(path).exists();
  }

  private void requireSameCa() throws IOException, SpiException {
    Bytes saved = backup.files().get(CA);
    Path existing = data.resolve(CA);
    if (saved != null
        && Files.exists(existing)
        && Collections.disjoint(
            CaHash.ofAll(saved.utf8()),
            CaHash.ofAll(Bytes.wrap(Files.readAllBytes(existing)).utf8()))) {
      throw SpiException.misconfigured(
          existing
              + ": is not the CA in the backup; restore into an empty directory, or keep these keys"
              + " with "
              + IncludeKeysFlag.FLAG
              + "=false");
    }
  }

  private String restoredPath(Setting<?> setting, String path) {
    return backup
        .nameOf(setting.key(), path)
        .map(name -> data.toAbsolutePath().resolve(name).toString())
        .orElse(path);
  }
}
