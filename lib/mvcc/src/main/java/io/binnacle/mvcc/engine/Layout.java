package io.binnacle.mvcc.engine;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.value.Bytes;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/// The stored format: the keys and values that an engine gets. Numbers are big-endian.
///
/// | Key | Value |
/// |---|---|
/// | `f` | the version of the format |
/// | `m`, letter | one of the [Setting]s |
/// | `l`, lease id | the TTL in milliseconds |
/// | `c`, id | a change of one key, with its value if that is short |
/// | `v`, id | the longer value of a change |
/// | `o`, id | marks a value whose change is deleted, until nothing in the heap refers to it |
///
/// An id is the revision and the first half of the SHA-256 of the changed key. So new rows are
/// appended, and keys are short enough for any engine. All values end with a CRC-32C that also
/// covers the key, except those of `v`, whose checksum is in their change.
final class Layout {
  static final long VERSION = 1;

  static final byte LEASE = 'l';
  static final byte CHANGE = 'c';
  static final byte VALUE = 'v';
  static final byte ORPHAN = 'o';
  static final Bytes FORMAT = Bytes.utf8("f");

  /// The bounds of all keys.
  static final Bytes FIRST = Bytes.wrap(new byte[] {0});

  static final Bytes END = Bytes.wrap(new byte[] {(byte) 0xff});

  /// A shorter value is part of its change and stays in the heap, since a reference to a value
  /// needs about 100 bytes there too.
  private static final int MIN_SEPARATE_LENGTH = 256;

  private static final int HASH_BYTES = 16;
  private static final int CHANGE_FIXED_BYTES = 1 + 4 * Integer.BYTES + 4 * Long.BYTES;

  private Layout() {}

  /// A number that describes the whole store; 0 while its row is missing.
  enum Setting {
    COMPACTED("mc"),
    /// The revision up to which replaced changes are deleted.
    CLEANED("md"),
    /// The number of changes that remain up to that revision.
    KEYS_AT_CLEANED("mk"),
    LAST_LEASE("ml"),
    QUOTA("mq");

    private final String key;

    Setting(String key) {
      this.key = key;
    }

    Bytes key() {
      return Bytes.utf8(key);
    }
  }

  /// A change as it is stored.
  ///
  /// @param siblings the number of changes of its revision, itself included; 0 after a restore
  record StoredChange(Row row, int siblings) {}

  /// Creates the reference to a value that has its own row.
  @FunctionalInterface
  interface SeparateValues {
    Bytes refer(Bytes key, long revision, int length, int checksum);
  }

  static boolean isSeparate(int valueLength) {
    return valueLength >= MIN_SEPARATE_LENGTH;
  }

  /// Returns the key of a lease, or the bound before the ids of a revision.
  static Bytes key(byte kind, long number) {
    return Bytes.wrap(ByteBuffer.allocate(1 + Long.BYTES).put(kind).putLong(number).array());
  }

  static Bytes key(byte kind, long revision, Bytes key) {
    return Bytes.wrap(
        ByteBuffer.allocate(1 + Long.BYTES + HASH_BYTES)
            .put(kind)
            .putLong(revision)
            .put(Sha256.of(key.unsafeArray()), 0, HASH_BYTES)
            .array());
  }

  /// Returns the key with the same id for another kind of row.
  static Bytes withKind(byte kind, Bytes key) {
    byte[] other = key.toArray();
    other[0] = kind;
    return Bytes.wrap(other);
  }

  /// Returns the bound after all rows of a kind.
  static Bytes end(byte kind) {
    return Bytes.wrap(new byte[] {(byte) (kind + 1)});
  }

  /// Returns the lease id or revision in a key.
  static long numberIn(Bytes key) {
    return ByteBuffer.wrap(key.unsafeArray()).getLong(1);
  }

  static StorageEngine.Row encodeNumber(Bytes key, long number) {
    return sealed(key, ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(number).array());
  }

  static long decodeNumber(StorageEngine.Row row) throws StorageException {
    return unsealed(row).getLong();
  }

  /// Returns the row of the change, and that of its value if it has one.
  static List<StorageEngine.Row> encode(StoredChange change) {
    Row row = change.row();
    byte[] value = row.value().unsafeArray();
    boolean isSeparate = isSeparate(value.length);
    ByteBuffer out =
        ByteBuffer.allocate(
                CHANGE_FIXED_BYTES
                    + row.key().length()
                    + (isSeparate ? Integer.BYTES : value.length)
                    + Integer.BYTES)
            .put((byte) (row.deleted() ? 1 : 0))
            .putInt(row.position())
            .putInt(change.siblings())
            .putLong(row.createRevision())
            .putLong(row.version())
            .putLong(row.leaseId())
            .putLong(row.previousRevision())
            .putInt(row.key().length())
            .put(row.key().unsafeArray())
            .putInt(value.length);
    Bytes key = key(CHANGE, row.revision(), row.key());
    return isSeparate
        ? List.of(
            sealed(key, out.putInt(checksum(value)).array()),
            new StorageEngine.Row(withKind(VALUE, key), row.value()))
        : List.of(sealed(key, out.put(value).array()));
  }

  static StoredChange decode(StorageEngine.Row stored, SeparateValues values)
      throws StorageException {
    ByteBuffer in = unsealed(stored);
    long revision = numberIn(stored.key());
    boolean deleted = in.get() == 1;
    int position = in.getInt();
    int siblings = in.getInt();
    long createRevision = in.getLong();
    long version = in.getLong();
    long leaseId = in.getLong();
    long previousRevision = in.getLong();
    Bytes key = take(in, in.getInt());
    int length = in.getInt();
    Bytes value =
        isSeparate(length) ? values.refer(key, revision, length, in.getInt()) : take(in, length);
    return new StoredChange(
        new Row(
            revision,
            position,
            key,
            value,
            deleted,
            createRevision,
            version,
            leaseId,
            previousRevision),
        siblings);
  }

  static int checksum(byte[] value) {
    CRC32C crc = new CRC32C();
    crc.update(value);
    return (int) crc.getValue();
  }

  static StorageException damaged(String what) {
    return new StorageException(
        Code.CORRUPT,
        "the store's data is damaged: "
            + what
            + "; restore a backup into an empty data directory with \"binnacle restore\"");
  }

  private static Bytes take(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return Bytes.wrap(bytes);
  }

  /// @param contents has room left for the checksum
  private static StorageEngine.Row sealed(Bytes key, byte[] contents) {
    int length = contents.length - Integer.BYTES;
    ByteBuffer.wrap(contents).putInt(length, checksum(key, contents, length));
    return new StorageEngine.Row(key, Bytes.wrap(contents));
  }

  private static ByteBuffer unsealed(StorageEngine.Row row) throws StorageException {
    ByteBuffer contents = ByteBuffer.wrap(row.value().unsafeArray());
    int length = contents.limit() - Integer.BYTES;
    if (length < 0 || contents.getInt(length) != checksum(row.key(), contents.array(), length)) {
      throw damaged(
          "the row "
              + HexFormat.of().formatHex(row.key().unsafeArray())
              + " does not match its checksum");
    }
    return contents;
  }

  private static int checksum(Bytes key, byte[] contents, int length) {
    CRC32C crc = new CRC32C();
    crc.update(key.unsafeArray());
    crc.update(contents, 0, length);
    return (int) crc.getValue();
  }
}
