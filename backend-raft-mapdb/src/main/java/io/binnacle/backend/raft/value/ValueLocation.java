package io.binnacle.backend.raft.value;

import java.io.IOException;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/// Where a value is in a file. The reference is cleared when the value moves to another file, or is
/// no longer reachable.
final class ValueLocation extends WeakReference<StoredValue> {
  private final ValueFile file;
  private final int length;
  private final long position;

  /// The positions of all pieces, if there are several. Most values save the array.
  private final long @Nullable [] pieces;

  /// @param positions the position of each piece of the value
  ValueLocation(StoredValue value, ValueFile file, long[] positions) {
    super(value);
    this.file = file;
    this.length = value.length();
    this.position = positions[0];
    this.pieces = positions.length > 1 ? positions : null;
  }

  ValueFile file() {
    return file;
  }

  int length() {
    return length;
  }

  long position() {
    return position;
  }

  long[] positions() {
    return pieces == null ? new long[] {position} : pieces;
  }

  boolean isUnused() {
    return refersTo(null);
  }

  /// Returns whether the value is reachable, and has no location in a file.
  boolean isValueInHeap() {
    StoredValue value = get();
    return value != null && value.isOnlyInHeap();
  }

  void read(byte[] target, int start) throws IOException {
    file.read(positions(), target, start, length);
  }
}
