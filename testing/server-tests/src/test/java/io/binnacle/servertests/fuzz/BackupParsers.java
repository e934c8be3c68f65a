package io.binnacle.servertests.fuzz;

import static io.binnacle.servertests.fuzz.Internals.call;
import static io.binnacle.servertests.fuzz.Parser.same;
import static io.binnacle.servertests.fuzz.StoreParsers.ENTRIES;
import static io.binnacle.servertests.fuzz.StoreParsers.LEASES;
import static io.binnacle.servertests.fuzz.StoreParsers.SHA_BYTES;
import static io.binnacle.servertests.fuzz.StoreParsers.crc;
import static io.binnacle.servertests.fuzz.StoreParsers.stream;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.cluster.backup.BackupHeader;
import io.binnacle.cluster.backup.BackupInput;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.BackupOutput;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.mvcc.Backup;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// The parsers of backups. As in [StoreParsers], inputs get the right checksum.
final class BackupParsers {
  private BackupParsers() {}

  static List<Parser> all() throws Throwable {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BackupWriter.write(out, new Backup(4, new TreeMap<>(LEASES), ENTRIES)::writeTo);
    byte[] content = out.toByteArray();
    Optional<BackupKey> key =
        ((Optional<?>)
                call("cluster.backup.BackupKey.of", (Object) "0f".repeat(32).getBytes(UTF_8)))
            .map(BackupKey.class::cast);
    return List.of(
        Parser.ofBytes(
            "backup-content",
            List.of(Arrays.copyOf(content, content.length - SHA_BYTES)),
            input -> Backup.read(BackupReader.open(new ByteArrayInputStream(withSha256(input))))),
        backupFile("backup-file", content, Optional.empty(), Optional.empty()),
        backupFile("backup-file-encrypted", content, key, Optional.empty()),
        backupFile(
            "backup-file-with-keys",
            content,
            key,
            Optional.of(decode(Parser.seeds("backup-keys").getFirst()))),
        Parser.ofDocument("backup-keys", BackupParsers::recoveryFiles),
        Parser.ofBytes(
            "backup-key-file",
            Parser.seeds("backup-key-file"),
            input -> BackupKey.read(FileParsers.file("backup.key", input))));
  }

  private static RecoveryFiles decode(byte[] json) throws Throwable {
    return (RecoveryFiles) call("cluster.backup.RecoveryFiles.decode", (Object) json);
  }

  /// No name makes `restore` write outside its two directories.
  private static Object recoveryFiles(byte[] json) throws Throwable {
    RecoveryFiles read = decode(json);
    for (String name : read.files().keySet()) {
      Path path = Path.of(name);
      assertThat(path.normalize()).hasToString(name).isRelative();
      assertThat(path.getName(0).toString()).isIn(RecoveryFiles.PKI, RecoveryFiles.CONFIGURATION);
    }
    return same(read, () -> decode((byte[]) call("cluster.backup.RecoveryFiles.encode", read)));
  }

  private static byte[] withSha256(byte[] bytes) {
    return ByteBuffer.allocate(bytes.length + SHA_BYTES).put(bytes).put(Sha256.of(bytes)).array();
  }

  /// The header gets its checksum. What is read to the end is what was written.
  private static Parser backupFile(
      String name, byte[] content, Optional<BackupKey> key, Optional<RecoveryFiles> files)
      throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    BackupHeader header = new BackupHeader(Instant.EPOCH, 4, "h2", "1");
    BackupOutput out = new BackupOutput(file, header, key, files, new SplittableRandom(1));
    out.write(content);
    out.finish(4);
    return Parser.ofBytes(
        name,
        List.of(file.toByteArray()),
        input -> {
          BackupInput in = new BackupInput(stream(withHeaderChecksum(input)), key);
          byte[] read = in.readAllBytes();
          same(files, in::recoveryFiles);
          return same(content, () -> read);
        });
  }

  private static byte[] withHeaderChecksum(byte[] input) {
    ByteBuffer file = ByteBuffer.wrap(input.clone());
    int sum = input.length < 12 ? 0 : 8 + file.getShort(10);
    if (sum >= 12 && sum + Integer.BYTES <= input.length) {
      file.putInt(sum, crc(input, 0, sum));
    }
    return file.array();
  }
}
