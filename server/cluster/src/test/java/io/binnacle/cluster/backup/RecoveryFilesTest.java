package io.binnacle.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryFilesTest {
  private static final BackupHeader HEADER =
      new BackupHeader(Instant.ofEpochMilli(1_700_000_000_123L), 41, "h2", "1.2.3");
  private static final Optional<BackupKey> KEY = BackupKey.of(new byte[32]);
  private static final RecordedSettings SETTINGS =
      new RecordedSettings(
          Map.of("name", "a", "token-auth-file", "/etc/tokens.csv"),
          Map.of("restored-config/token-auth-file", "/etc/tokens.csv"),
          List.of("storage.postgres"),
          Optional.empty(),
          Map.of("postgres", "1.0"));
  private static final RecoveryFiles FILES =
      new RecoveryFiles(
          Map.of(
              "pki/ca.key", Bytes.utf8("PRIVATE KEY"),
              "pki/etcd/ca.crt", Bytes.empty(),
              "restored-config/token-auth-file", Bytes.utf8("t,jane,1")),
          Optional.of(SETTINGS));

  @TempDir private Path data;

  private static byte[] backup(Optional<BackupKey> key, RecoveryFiles files) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BackupOutput backup = new BackupOutput(out, HEADER, key, Optional.of(files), new Random(3));
    backup.write(new byte[] {1, 2, 3});
    backup.finish(42);
    return out.toByteArray();
  }

  @Test
  void theSampleOfFormat2IsReadAndWritten() throws IOException {
    try (InputStream file =
        Objects.requireNonNull(getClass().getResourceAsStream("with-keys.backup"))) {
      byte[] sample = file.readAllBytes();
      BackupInput in = new BackupInput(new ByteArrayInputStream(sample), KEY);
      assertThat(in.recoveryFiles()).contains(FILES);
      assertThat(in.readAllBytes()).containsExactly(1, 2, 3);
      assertThat(in.revision()).isEqualTo(42);
      assertThat(backup(KEY, FILES)).isEqualTo(sample);
      assertThat(new String(sample, StandardCharsets.ISO_8859_1)).doesNotContain("ca.key");
    }
  }

  @Test
  void filesMaySpanSeveralFrames() throws IOException {
    RecoveryFiles large =
        new RecoveryFiles(Map.of("pki/large", Bytes.wrap(new byte[600_000])), Optional.empty());
    BackupInput in = new BackupInput(new ByteArrayInputStream(backup(KEY, large)), KEY);
    assertThat(in.recoveryFiles()).contains(large);
    assertThat(in.readAllBytes()).containsExactly(1, 2, 3);
  }

  @Test
  void keysAreNeitherWrittenNorAcceptedWithoutEncryption() throws IOException {
    assertThatThrownBy(() -> backup(Optional.empty(), FILES))
        .isInstanceOf(IllegalArgumentException.class);
    byte[] header = HEADER.encode(Optional.empty(), /* hasFiles= */ true);
    assertThatThrownBy(() -> new BackupInput(new ByteArrayInputStream(header), Optional.empty()))
        .hasMessage("it contains keys, but is not encrypted");
  }

  @Test
  void aHeaderCannotForgeTheOutputOfVerify() throws IOException {
    String store = "h2, encrypted, includes the PKI\n\u001b[8m";
    byte[] header =
        new BackupHeader(Instant.EPOCH, 1, store, "1")
            .encode(Optional.empty(), /* hasFiles= */ false);
    assertThatThrownBy(() -> new BackupInput(new ByteArrayInputStream(header), Optional.empty()))
        .hasMessage("its header is damaged");
  }

  @Test
  void everyChangedByteIsDetected() throws IOException {
    byte[] whole = backup(KEY, FILES);
    for (int i = 0; i < whole.length; i++) {
      byte[] changed = whole.clone();
      changed[i] ^= 3;
      assertThatThrownBy(() -> new BackupInput(new ByteArrayInputStream(changed), KEY).verifyRest())
          .isInstanceOf(IOException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../x",
        "/x",
        "pki",
        "pki/",
        "pki/..",
        "pki/../../x",
        "pki//x",
        "pki/a\\..\\..\\x",
        "pki/c:x",
        "pki/x\n",
        "store/member",
        "admin.kubeconfig"
      })
  void aNameOutsideTheTwoDirectoriesIsRejected(String name) {
    byte[] json =
        JsonWriter.write(ObjectValue.of("files", ObjectValue.builder().put(name, "").build()));
    assertThatThrownBy(() -> RecoveryFiles.decode(json)).hasMessageContaining("is not allowed");
  }

  @Test
  void filesThatCannotBeIncludedAreReportedAndTheRestIsCollected() throws IOException {
    Path pki = data.resolve("pki");
    Files.createDirectories(pki.resolve("etcd"));
    Files.writeString(pki.resolve("etcd/ca.key"), "key");
    Files.createSymbolicLink(pki.resolve("sa.key"), Files.writeString(data.resolve("sa"), "sa"));
    Files.writeString(pki.resolve("ca.key.123.new"), "");
    Files.writeString(pki.resolve("copy of ca.key"), "");
    Files.write(pki.resolve("large"), new byte[5 << 20]);
    String gone = data.resolve("gone").toString();
    new RecordedSettings(
            Map.of(), Map.of("restored-config/a", gone), List.of(), Optional.empty(), Map.of())
        .writeTo(data);

    RecoveryFileCollector.Result result =
        RecoveryFileCollector.collect(new RecoveryFileSource(data, _ -> true, _ -> List.of()));

    assertThat(result.files().files()).containsOnlyKeys("pki/etcd/ca.key", "pki/sa.key");
    assertThat(result.skipped()).hasSize(3).contains(gone + ": no such file");
  }

  @Test
  void theRecordInADataDirectoryIsRead() throws IOException {
    Path file = data.resolve("settings.json");
    Files.writeString(
        file,
        """
        {"settings": {"name": "a", "token-auth-file": "/etc/tokens.csv"},
         "files": {"restored-config/token-auth-file": "/etc/tokens.csv"},
         "sections": ["storage.postgres"], "plugins": {"postgres": "1.0"}}
        """);
    assertThat(RecordedSettings.read(data)).contains(SETTINGS);

    Files.writeString(
        file,
        """
        {"settings": {}, "files": {}, "sections": ["admission.a"],
         "sectionValues": {"admission": {"a": {"b": 1}}}, "plugins": {}}
        """);
    RecordedSettings withSections = RecordedSettings.read(data).orElseThrow();
    assertThat(withSections.sectionValues().orElseThrow().integer("admission", "a", "b"))
        .contains(1L);
    withSections.writeTo(data);
    assertThat(RecordedSettings.read(data)).contains(withSections);

    Files.writeString(file, "{");
    assertThat(
            RecoveryFileCollector.collect(new RecoveryFileSource(data, _ -> true, _ -> List.of()))
                .skipped())
        .anyMatch(problem -> problem.startsWith(file.toString()));
  }
}
