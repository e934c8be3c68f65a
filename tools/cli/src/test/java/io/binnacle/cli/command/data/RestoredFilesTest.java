package io.binnacle.cli.command.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.RecordedSettings;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.settings.ConfigurationFile;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RestoredFilesTest {
  @TempDir private Path data;
  @TempDir private Path staging;

  private List<String> restore(Map<String, String> saved, Map<String, String> flags)
      throws Exception {
    return restore(saved, ObjectValue.empty(), flags, ObjectValue.empty());
  }

  private List<String> restore(
      Map<String, String> saved,
      ObjectValue savedSections,
      Map<String, String> flags,
      ObjectValue sections)
      throws Exception {
    RecordedSettings settings =
        new RecordedSettings(saved, Map.of(), List.of(), Optional.of(savedSections), Map.of());
    return new RestoredFiles(new RecoveryFiles(Map.of(), Optional.of(settings)), data)
        .stage(staging, flags, sections, key());
  }

  private static BackupKey key() throws Exception {
    return BackupKey.parse("key", new byte[32]);
  }

  private static ObjectValue yaml(String text) throws Exception {
    return (ObjectValue) YamlReader.parseFile(text.getBytes(StandardCharsets.UTF_8)).value();
  }

  @Test
  void sectionsAreRestoredUnlessTheCommandHasOthersOrTheyCouldWriteFiles() throws Exception {
    List<String> warnings =
        restore(
            Map.of(),
            yaml("{admission: {a: {b: 1}}, controllers: {c: {d: 2}}, audit: {log: {path: /x}}}"),
            Map.of(),
            yaml("{controllers: {c: {d: 3}}, storage: {postgres: {url: new}}}"));

    assertThat(ConfigurationFile.read(file()).content())
        .isEqualTo(
            yaml(
                "{admission: {a: {b: 1}}, controllers: {c: {d: 3}}, storage: {postgres: {url: new}}}"));
    assertThat(warnings).singleElement().asString().contains("\"audit\"");
  }

  @Test
  void theBackupsKeyReplacesALostKeyFile() throws Exception {
    restore(Map.of("backup-key-file", data.resolve("lost").toString()), Map.of());

    String name = "restored-config/backup-key-file";
    assertThat(ConfigurationFile.read(file()).content().text("backup-key-file"))
        .contains(data.resolve(name).toString());
    assertThat(BackupKey.read(staging.resolve(name)).id()).isEqualTo(key().id());
  }

  private Path file() {
    return staging.resolve(RestoredFiles.CONFIGURATION_FILE);
  }

  @ParameterizedTest
  @CsvSource({
    "backup-hook, /bin/hook",
    "plugins-dir, /tmp/plugins",
    "kubeconfig, /tmp/exec.yaml",
    "audit-log-path, /home/admin/.profile",
    "storage, jdbc:postgresql://db?socketFactory=x"
  })
  void aSettingThatCouldRunCodeBecomesAComment(String key, String value) throws Exception {
    List<String> warnings = restore(Map.of("name", "a", key, value), Map.of());

    assertThat(ConfigurationFile.read(file()).content().names()).containsExactly("name");
    assertThat(file()).content().contains("\n# " + key + ": ", value);
    assertThat(warnings).singleElement().asString().contains(key, "could run code");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r", "\u0085", "\u2028"})
  void aValueCannotLeaveItsComment(String lineBreak) throws Exception {
    restore(Map.of("name", "a", "plugins-dir", "x" + lineBreak + "backup-hook: y"), Map.of());
    assertThat(ConfigurationFile.read(file()).content().names()).containsExactly("name");
  }

  @Test
  void ordinarySettingsAndTheUsersOwnFlagsApply() throws Exception {
    Map<String, String> saved = Map.of("plugins-dir", "/p", "audit-log-path", "/var/log/audit.log");
    assertThat(restore(saved, Map.of("plugins-dir", "/p"))).isEmpty();
    assertThat(ConfigurationFile.read(file()).content().names())
        .containsExactlyInAnyOrderElementsOf(saved.keySet());
  }

  @Test
  void aBackupCannotBringItsOwnConfigurationFile() throws Exception {
    Map<String, Bytes> files =
        Map.of(RestoredFiles.CONFIGURATION_FILE, Bytes.utf8("backup-hook: x"));
    new RestoredFiles(new RecoveryFiles(files, Optional.empty()), data)
        .stage(staging, Map.of(), ObjectValue.empty(), key());
    assertThat(file()).doesNotExist();
  }
}
