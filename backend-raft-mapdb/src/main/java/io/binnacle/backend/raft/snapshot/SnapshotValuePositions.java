package io.binnacle.backend.raft.snapshot;

import io.binnacle.backend.raft.value.StoredValue;
import io.binnacle.backend.raft.value.ValueFile;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;

/// The values that were written to a new snapshot, and move to it when it is complete. MapDB does
/// not tell where it writes a row, so their positions are found when the table is read back. Used
/// by one thread.
final class SnapshotValuePositions {
  private final List<StoredValue> values = new ArrayList<>();

  /// The numbers of the rows that end with a value, or with its first piece.
  private final BitSet firstRows = new BitSet();

  /// The positions of all pieces of all values.
  private final LongStream.Builder positions = LongStream.builder();

  /// Records that a row will end with a value, or with its first piece. Further pieces follow in
  /// the next rows.
  void add(Bytes value, long row) {
    Optional<StoredValue> stored = StoredValue.of(value);
    if (stored.isPresent()) {
      values.add(stored.get());
      firstRows.set(Math.toIntExact(row));
    }
  }

  /// Reads a table up to its last row, and notes the positions of the values.
  void locateIn(TableReader table) throws IOException {
    Iterator<StoredValue> remaining = values.iterator();
    while (!table.isIn(SnapshotSection.END)) {
      if (firstRows.get(Math.toIntExact(table.rowNumber()))) {
        readPositions(table, remaining.next().length());
      } else {
        table.advance();
      }
    }
  }

  private void readPositions(TableReader table, int length) throws IOException {
    for (int rest = length; rest > 0; rest -= SnapshotSection.PIECE_BYTES) {
      int bytes = Math.min(SnapshotSection.PIECE_BYTES, rest);
      positions.add(table.valuePosition() + table.value().remaining() - bytes);
      table.advance();
    }
  }

  void moveTo(ValueFile snapshot) {
    PrimitiveIterator.OfLong remaining = positions.build().iterator();
    for (StoredValue value : values) {
      long[] pieces = new long[SnapshotSection.pieces(value.length())];
      Arrays.setAll(pieces, _ -> remaining.nextLong());
      snapshot.moveHere(value, pieces);
    }
  }
}
