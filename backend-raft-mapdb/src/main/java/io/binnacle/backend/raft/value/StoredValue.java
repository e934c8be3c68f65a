package io.binnacle.backend.raft.value;

import io.binnacle.mvcc.ValueCache;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A value that is in the heap or in a file, and can move between them while it is read.
/// Thread-safe.
public final class StoredValue extends ValueCache.Value {
  private final int length;

  /// The CRC-32C of the contents, which each read from a file must match.
  private final int checksum;

  /// The contents: the only copy while there is no location, and otherwise a cached one. This field
  /// and the next are never both null; they are cleared only under this object's monitor.
  private volatile byte @Nullable [] array;

  private volatile @Nullable ValueLocation location;

  /// Creates a value in the heap.
  StoredValue(byte[] contents) {
    this(ByteBuffer.wrap(contents));
    this.array = contents;
  }

  /// Creates a value that must [move][#moveTo] to a file before it is used.
  StoredValue(ByteBuffer contents) {
    this.length = contents.remaining();
    this.checksum = checksum(contents);
  }

  /// Returns the value behind these bytes; empty for bytes that always stay in the heap.
  public static Optional<StoredValue> of(Bytes bytes) {
    return bytes.source().orElse(null) instanceof StoredValue value
        ? Optional.of(value)
        : Optional.empty();
  }

  @Override
  public int length() {
    return length;
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public byte[] load() {
    while (true) {
      byte[] contents = array;
      if (contents != null) {
        return contents;
      }
      ValueLocation from = location;
      if (from != null) {
        try {
          return readAndCache(from);
        } catch (IOException e) {
          // Otherwise the value has moved meanwhile, and its former file may be closed.
          if (location == from) {
            throw from.file().failure(e);
          }
        }
      }
    }
  }

  /// Appends bytes to a heap buffer. Unlike [#load], keeps no copy of a value that is in a file.
  public static void copy(Bytes bytes, ByteBuffer target) {
    if (!(bytes.source().orElse(null) instanceof StoredValue value && value.tryRead(target))) {
      target.put(bytes.unsafeArray());
    }
  }

  private boolean tryRead(ByteBuffer target) {
    ValueLocation from = location;
    if (from == null || array != null) {
      return false;
    }
    try {
      read(from, target.array(), target.arrayOffset() + target.position());
    } catch (IOException e) {
      return false; // Loading follows a value that has moved, and reports a damaged one.
    }
    target.position(target.position() + length);
    return true;
  }

  private byte[] readAndCache(ValueLocation from) throws IOException {
    byte[] contents = new byte[length];
    read(from, contents, 0);
    array = contents;
    from.file().cache().add(this);
    return contents;
  }

  private void read(ValueLocation from, byte[] target, int start) throws IOException {
    from.read(target, start);
    if (checksum(ByteBuffer.wrap(target, start, length)) != checksum) {
      throw new IOException(
          "the value at byte " + from.position() + " does not match its checksum");
    }
  }

  /// Returns whether the heap has the only copy that this value knows.
  public boolean isOnlyInHeap() {
    return location == null;
  }

  /// Returns whether the heap has these contents for the value. Never reads a file.
  public boolean hasInHeap(ByteBuffer contents) {
    byte[] inHeap = array;
    return inHeap != null && ByteBuffer.wrap(inHeap).equals(contents);
  }

  /// Moves to the location of a value that is known to have been written as the same one.
  ///
  /// @return false if the two differ after all, so that nothing was done
  public boolean takeLocationOf(StoredValue same) {
    ValueLocation target = same.location;
    return target != null
        && length == same.length
        && checksum == same.checksum
        && target.file().moveHere(this, target.positions());
  }

  synchronized void moveTo(ValueLocation target) {
    ValueLocation former = location;
    location = target;
    if (former == null) {
      array = null;
    } else {
      former.clear();
    }
  }

  /// Makes the value independent of a location, unless it has left that already.
  @SuppressWarnings("ReferenceEquality")
  void moveToHeapFrom(ValueLocation former) {
    byte[] contents = load();
    synchronized (this) {
      if (location == former) {
        array = contents;
        location = null;
      }
    }
  }

  @Override
  protected synchronized void dropCachedCopy() {
    if (location != null) {
      array = null;
    }
  }

  private static int checksum(ByteBuffer contents) {
    CRC32C crc = new CRC32C();
    crc.update(contents.duplicate());
    return (int) crc.getValue();
  }
}
