package io.binnacle.cluster.backup;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.value.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/// The header of a backup: what is known about it before its snapshot is read.
///
/// @param created when the backup was begun
/// @param revision the store's revision at that time; the snapshot has this or a later one, which
///   is in the last frame
/// @param store the name of the store whose snapshot it contains
/// @param version the version of the server that wrote it
/// @param cluster the ID of the cluster whose schedule created it; empty for a backup on request,
///   and for one of release 0.2.0 or earlier
public record BackupHeader(
    Instant created, long revision, String store, String version, Optional<String> cluster) {
  /// The format version of a backup that has only a snapshot. Every release reads it.
  private static final int SNAPSHOT_ONLY = 1;

  /// The format version of a backup that also has [RecoveryFiles].
  private static final int WITH_FILES = 2;

  private static final byte[] MAGIC = "BNCLBKUP".getBytes(StandardCharsets.US_ASCII);
  private static final int FIXED_BYTES = 12;
  private static final int MAX_REST_BYTES = 1024;
  private static final int PLAIN = 0;
  private static final int ENCRYPTED = 1;

  public BackupHeader {
    // The header stores milliseconds.
    created = Instant.ofEpochMilli(created.toEpochMilli());
  }

  /// Creates a header without the ID of a cluster.
  public BackupHeader(Instant created, long revision, String store, String version) {
    this(created, revision, store, version, Optional.empty());
  }

  /// A header that was read, with the data for checking the frames after it.
  ///
  /// @param encryption checks the key; empty for a backup that is not encrypted
  /// @param hasFiles whether [RecoveryFiles] precede the snapshot
  /// @param digest the SHA-256 of the header's bytes
  record ParsedHeader(
      BackupHeader header, Optional<KeyCheck> encryption, boolean hasFiles, Bytes digest) {}

  byte[] encode(Optional<KeyCheck> encryption, boolean hasFiles) throws IOException {
    ByteArrayOutputStream rest = new ByteArrayOutputStream();
    DataOutputStream data = new DataOutputStream(rest);
    data.writeLong(created.toEpochMilli());
    data.writeLong(revision);
    data.writeByte(encryption.isPresent() ? ENCRYPTED : PLAIN);
    writeText(store, data);
    writeText(version, data);
    if (encryption.isPresent()) {
      data.write(encryption.get().salt().toArray());
      data.write(encryption.get().checkValue().toArray());
    }
    // Last, where earlier releases ignore it.
    if (cluster.isPresent()) {
      writeText(cluster.get(), data);
    }
    ByteBuffer encoded = ByteBuffer.allocate(FIXED_BYTES + rest.size() + Integer.BYTES);
    encoded
        .put(MAGIC)
        .putShort((short) (hasFiles ? WITH_FILES : SNAPSHOT_ONLY))
        .putShort((short) (rest.size() + Integer.BYTES));
    encoded.put(rest.toByteArray());
    encoded.putInt(crc(encoded.array(), encoded.position()));
    return encoded.array();
  }

  /// Whether a file that starts with these bytes is a backup.
  public static boolean startsBackup(byte[] start) {
    return start.length >= FIXED_BYTES
        && Arrays.equals(start, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
  }

  static ParsedHeader read(InputStream in) throws IOException {
    byte[] fixed = in.readNBytes(FIXED_BYTES);
    if (!startsBackup(fixed)) {
      throw BackupException.damaged("it is not a Binnacle backup");
    }
    ByteBuffer numbers = ByteBuffer.wrap(fixed, MAGIC.length, 4);
    int formatVersion = Short.toUnsignedInt(numbers.getShort());
    if (formatVersion != SNAPSHOT_ONLY && formatVersion != WITH_FILES) {
      throw BackupException.damaged(
          "its format version is "
              + formatVersion
              + "; this version of Binnacle reads up to "
              + WITH_FILES);
    }
    int length = Short.toUnsignedInt(numbers.getShort());
    if (length < Integer.BYTES || length > MAX_REST_BYTES) {
      throw damagedHeader();
    }
    byte[] whole = Arrays.copyOf(fixed, FIXED_BYTES + length);
    if (in.readNBytes(whole, FIXED_BYTES, length) < length) {
      throw BackupException.damaged("it is truncated in its header");
    }
    int sum = ByteBuffer.wrap(whole).getInt(whole.length - Integer.BYTES);
    if (sum != crc(whole, whole.length - Integer.BYTES)) {
      throw damagedHeader();
    }

    return parse(
        new DataInputStream(new ByteArrayInputStream(whole, FIXED_BYTES, length - Integer.BYTES)),
        whole,
        formatVersion == WITH_FILES);
  }

  private static ParsedHeader parse(DataInputStream data, byte[] whole, boolean hasFiles)
      throws IOException {
    Instant created = Instant.ofEpochMilli(data.readLong());
    long revision = data.readLong();
    int encryptionKind = data.readUnsignedByte();
    String store = readText(data);
    String version = readText(data);
    if (encryptionKind != PLAIN && encryptionKind != ENCRYPTED) {
      throw BackupException.damaged(
          "this version of Binnacle does not support its encryption type");
    }
    if (hasFiles && encryptionKind == PLAIN) {
      throw BackupException.damaged("it contains keys, but is not encrypted");
    }
    Optional<KeyCheck> keyCheck =
        encryptionKind == PLAIN ? Optional.empty() : Optional.of(KeyCheck.read(data));
    Optional<String> cluster =
        data.available() == 0 ? Optional.empty() : Optional.of(readText(data));
    return new ParsedHeader(
        new BackupHeader(created, revision, store, version, cluster),
        keyCheck,
        hasFiles,
        Bytes.wrap(Sha256.of(whole)));
  }

  private static IOException damagedHeader() {
    return BackupException.damaged("its header is damaged");
  }

  private static int crc(byte[] bytes, int length) {
    CRC32C sum = new CRC32C();
    sum.update(bytes, 0, length);
    return (int) sum.getValue();
  }

  private static void writeText(String text, DataOutputStream data) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    data.writeShort(bytes.length);
    data.write(bytes);
  }

  private static String readText(DataInputStream data) throws IOException {
    String text = new String(data.readNBytes(data.readUnsignedShort()), StandardCharsets.UTF_8);
    // Commands print these texts, which must not control the terminal or forge lines.
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw damagedHeader();
    }
    return text;
  }
}
