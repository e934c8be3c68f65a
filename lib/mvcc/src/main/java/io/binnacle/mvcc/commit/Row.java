package io.binnacle.mvcc.commit;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/// One change of one key, as a store keeps it.
///
/// @param revision the revision of the change
/// @param position the position of the change in its commit
/// @param value the new value; empty in a deletion
/// @param deleted whether the key was removed
/// @param createRevision the revision that created the key; 0 in a deletion
/// @param version the number of puts since the key was created; 0 in a deletion
/// @param previousRevision the mod revision of the entry that this change replaced; 0 for none
public record Row(
    long revision,
    int position,
    Bytes key,
    Bytes value,
    boolean deleted,
    long createRevision,
    long version,
    long leaseId,
    long previousRevision) {

  /// Returns the row of a put, which resulted in `entry`.
  public static Row put(Entry entry, int position, long previousRevision) {
    return new Row(
        entry.modRevision(),
        position,
        entry.key(),
        entry.value(),
        /* deleted= */ false,
        entry.createRevision(),
        entry.version(),
        entry.leaseId(),
        previousRevision);
  }

  /// Returns the row of a deletion.
  public static Row deletion(long revision, int position, Bytes key, long previousRevision) {
    return new Row(
        revision, position, key, Bytes.empty(), /* deleted= */ true, 0, 0, 0, previousRevision);
  }

  /// Returns the entry that a put resulted in.
  ///
  /// @param mapValue returns the value for the entry, e.g. moved out of the heap
  public Entry entry(UnaryOperator<Bytes> mapValue) {
    return new Entry(key, mapValue.apply(value), createRevision, revision, version, leaseId);
  }

  /// Estimates the row's size in bytes.
  public int size() {
    return key.length() + value.length();
  }

  /// Computes a checksum of the whole row, for a database that has none for its pages.
  public int checksum() {
    CRC32C crc = new CRC32C();
    crc.update(key.unsafeArray());
    crc.update(value.unsafeArray());
    crc.update(
        ByteBuffer.allocate(6 * Long.BYTES)
            .putLong(revision)
            .putLong(position * 2L + (deleted ? 1 : 0))
            .putLong(createRevision)
            .putLong(version)
            .putLong(leaseId)
            .putLong(previousRevision)
            .flip());
    return (int) crc.getValue();
  }
}
